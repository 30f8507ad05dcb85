// Finds the engine types that appear in a declaration's public signature.
import { relative, resolve } from 'node:path';
import ts from 'typescript';

/** Returns the path of a node's source file, relative to the repository
 *  root. */
export function pathOf(node: ts.Node): string {
  return relative(resolve('.'), node.getSourceFile().fileName)
    .replaceAll('\\', '/');
}

/** Resolves an import or re-export to the original symbol. */
export function targetOf(
  symbol: ts.Symbol, checker: ts.TypeChecker,
): ts.Symbol {
  return symbol.flags & ts.SymbolFlags.Alias
    ? checker.getAliasedSymbol(symbol) : symbol;
}

function isOfEngine(node: ts.Node): boolean {
  return !ts.isTypeParameterDeclaration(node)
    && pathOf(node).startsWith('engine/');
}

/** Returns true for a class's #private members. */
export function isPrivate(node: ts.Node): boolean {
  return ts.isClassElement(node) && node.name !== undefined
    && ts.isPrivateIdentifier(node.name);
}

/** Returns true for a variable such as `const parseTime = remembering(…)`,
 *  whose type has to be inferred. */
function isMade(node: ts.Node): boolean {
  return ts.isVariableDeclaration(node) && node.initializer !== undefined
    && !ts.isArrowFunction(node.initializer);
}

/** Returns the engine types that a declaration mentions, keyed by their
 *  spelling in that declaration, such as 'v1.Pod' or 'Pod'. */
export function typesMentioned(
  declaration: ts.Node, checker: ts.TypeChecker,
): ReadonlyMap<string, ts.Symbol> {
  const found = new Map<string, ts.Symbol>();
  const note = (text: string, symbol: ts.Symbol | undefined): void => {
    if (symbol === undefined || symbol.name.startsWith('__')) return;
    const target = targetOf(symbol, checker);
    if (target.declarations?.some(isOfEngine)) found.set(text, target);
  };
  const noteName = (name: ts.Node): void => {
    note(name.getText(), checker.getSymbolAtLocation(name));
  };
  const look = (node: ts.Node): void => {
    // Function bodies and private members are not part of the public signature.
    if (ts.isBlock(node) || isPrivate(node)) return;
    if (ts.isTypeReferenceNode(node)) noteName(node.typeName);
    if (ts.isExpressionWithTypeArguments(node)) noteName(node.expression);
    ts.forEachChild(node, look);
  };
  look(declaration);
  if (!isMade(declaration)) return found;
  const type = checker.getTypeAtLocation(declaration);
  note(type.symbol.name, type.symbol);
  for (const call of type.getCallSignatures()) {
    if (call.declaration) look(call.declaration);
  }
  return found;
}
