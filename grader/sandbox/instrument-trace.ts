// Instruments a learner's JavaScript by adding a probe (a call that records
// values) to each statement that returns or makes a call. A failed scenario is
// rerun with the instrumented code, so that the verdict can show the line at
// fault and its values. Line numbers are preserved.

import ts from 'typescript';
import { PROBE } from './sandbox.ts';
import { edited } from './text-edits.ts';
import type { Edit } from './text-edits.ts';

const NAMES_MAX = 6;
/** The name of the injected variable that holds the trace state of the current
 *  function call. */
const FRAME = '$frame';

/** Inserts tracing calls into `javaScript`, a learner's module with its types
 *  stripped. */
export function traced(file: string, javaScript: string): string {
  const source = ts.createSourceFile(
    file, javaScript, ts.ScriptTarget.ES2023, true, ts.ScriptKind.JS,
  );
  const edits: Edit[] = [];
  const maps = mapsIn(source);
  const lineOf = (node: ts.Node): number =>
    source.getLineAndCharacterOfPosition(node.getStart(source)).line + 1;
  const place = (node: ts.Node): string => {
    const names = namesAt(node);
    return `${lineOf(node)},${JSON.stringify(callsIn(node, maps))},`
      + `${JSON.stringify(names)},()=>[${names.join(',')}]`;
  };
  ts.forEachChild(source, function look(node) {
    if (ts.isFunctionLike(node)) enter(node);
    if (ts.isReturnStatement(node) && isInFunction(node)) {
      const { expression } = node;
      if (expression === undefined) {
        const { end } = node.getFirstToken(source)!;
        edits.push({ from: end, text: ` ${FRAME}.ends(${place(node)})` });
      } else wrap(expression, `${FRAME}.gives(${place(node)})((`, '))');
    } else if (isStep(node) && isInFunction(node) && hasCall(node)) {
      const made = JSON.stringify(madeBy(node));
      // Add braces if the statement is the unbraced body of an `if` or a loop.
      const isAlone = ts.isIfStatement(node.parent)
        || ts.isIterationStatement(node.parent, false);
      wrap(node, `${isAlone ? '{' : ''}${FRAME}.does(${place(node)},${made});`,
        isAlone ? '}' : '');
    } else if (ts.isAwaitExpression(node) && isInFunction(node)) {
      wrap(node, `${FRAME}.back(`, ')');
      wrap(node.expression, `${FRAME}.away(`, ')');
    }
    ts.forEachChild(node, look);
  });
  return `const ${FRAME}=${PROBE}(0);${edited(javaScript, edits)}`;

  function wrap(node: ts.Node, open: string, close: string): void {
    edits.push({ from: node.getStart(source), text: open },
      { from: node.end, text: close, isEnd: true });
  }

  function enter(node: ts.SignatureDeclaration): void {
    const { body } = node as ts.FunctionLikeDeclaration;
    if (body === undefined) return;
    const frame = `${PROBE}(${lineOf(node)})`;
    if (!ts.isBlock(body)) {
      // A nested arrow function counts as part of the enclosing statement.
      const told = isInFunction(node.parent)
        ? `${FRAME}.notes` : `${frame}.gives`;
      wrap(body, `${told}(${place(body)})((`, '))');
      return;
    }
    const first = body.statements.find((each) => !isDirective(each));
    if (first === undefined) return;
    edits.push({
      from: first.getStart(source), text: `const ${FRAME}=${frame};`,
    });
    if (!endsOpen(node)) return;
    const last = body.statements.at(-1)!;
    const text = `;${FRAME}.ends(${place(last)});`;
    edits.push({ from: last.end, text, isEnd: true });
  }
}

function isDirective(node: ts.Statement): boolean {
  return ts.isExpressionStatement(node) && ts.isStringLiteral(node.expression);
}

/** Returns the variables that a statement assigns or mutates, as in
 *  list.push(x). */
function madeBy(node: ts.Node): string[] {
  if (!ts.isExpressionStatement(node)) return boundBy(node);
  const { expression } = node;
  const changed = ts.isBinaryExpression(expression)
    && expression.operatorToken.kind === ts.SyntaxKind.EqualsToken
    ? expression.left
    : ts.isCallExpression(expression)
      && ts.isPropertyAccessExpression(expression.expression)
      ? expression.expression.expression : undefined;
  return changed !== undefined && ts.isIdentifier(changed)
    ? [changed.text] : [];
}

function isStep(node: ts.Node): boolean {
  return ts.isExpressionStatement(node) || ts.isVariableStatement(node);
}

/** Whether a function can reach the end of its body without a `return`. */
function endsOpen(node: ts.SignatureDeclaration): boolean {
  const { body } = node as ts.FunctionLikeDeclaration;
  if (body === undefined || !ts.isBlock(body)) return false;
  const last = body.statements.at(-1);
  return last !== undefined && !ts.isReturnStatement(last)
    && !ts.isThrowStatement(last) && !ts.isConstructorDeclaration(node);
}

export function isInFunction(node: ts.Node): boolean {
  return ts.findAncestor(node, ts.isFunctionLike) !== undefined;
}

/** Finds variables that hold a Map or Set, whose methods are not API
 *  requests. */
function mapsIn(source: ts.SourceFile): ReadonlySet<string> {
  const names = new Set<string>();
  ts.forEachChild(source, function look(node) {
    if (ts.isVariableDeclaration(node) && ts.isIdentifier(node.name)
      && node.initializer !== undefined && ts.isNewExpression(node.initializer)
      && /^new (Weak)?(Map|Set)\b/.test(node.initializer.getText(source))) {
      names.add(node.name.text);
    }
    ts.forEachChild(node, look);
  });
  return names;
}

/** Returns the names of the methods and function-valued variables that a node
 *  calls, ignoring nested functions. */
function callsIn(node: ts.Node, maps: ReadonlySet<string>): string[] {
  const found: string[] = [];
  const given = declaredBefore(node);
  ts.forEachChild(node, function look(each) {
    if (ts.isCallExpression(each)) {
      const { expression: called } = each;
      if (ts.isPropertyAccessExpression(called)) {
        const isMap = maps.has(called.expression.getText());
        if (!isMap) found.push(called.name.text);
      } else if (ts.isIdentifier(called) && given.has(called.text)) {
        found.push(called.text);
      }
    }
    if (!ts.isFunctionLike(each)) ts.forEachChild(each, look);
  });
  return found;
}

function hasCall(node: ts.Node): boolean {
  if (ts.isCallExpression(node)) return true;
  // Calls in a nested function are traced when that function runs.
  if (ts.isFunctionLike(node)) return false;
  return ts.forEachChild(node, hasCall) ?? false;
}

/** Returns the variables to show for a statement: those used by the statement
 *  or by its enclosing `if` conditions. If there are none, returns the
 *  function's parameters. */
function namesAt(node: ts.Node): string[] {
  const known = declaredBefore(node);
  const found = new Set(valuesIn(node, known));
  let at = node.parent;
  for (; !ts.isFunctionLike(at) && !ts.isSourceFile(at); at = at.parent) {
    if (!ts.isIfStatement(at)) continue;
    for (const name of valuesIn(at.expression, known)) found.add(name);
  }
  if (found.size === 0 && ts.isFunctionLike(at)) {
    return at.parameters.flatMap(({ name }) => namesIn(name))
      .slice(0, NAMES_MAX);
  }
  return [...found].slice(0, NAMES_MAX);
}

/** Returns the already initialized variables that a node uses. */
export function valuesIn(
  node: ts.Node, known = declaredBefore(node),
): string[] {
  const found = new Set<string>();
  const collect = (each: ts.Node): void => {
    if (ts.isIdentifier(each) && known.has(each.text) && isValue(each)) {
      found.add(each.text);
    }
    if (!ts.isFunctionLike(each)) ts.forEachChild(each, collect);
  };
  collect(node);
  return [...found];
}

/** Whether an identifier reads a variable, as opposed to naming a property. */
function isValue(node: ts.Identifier): boolean {
  const { parent } = node;
  if (ts.isPropertyAccessExpression(parent)) return parent.expression === node;
  if (ts.isPropertyAssignment(parent)) return parent.initializer === node;
  return !ts.isBindingElement(parent) && !ts.isVariableDeclaration(parent);
}

function namesIn(name: ts.BindingName): string[] {
  if (ts.isIdentifier(name)) return [name.text];
  return name.elements.flatMap((each) =>
    (ts.isBindingElement(each) ? namesIn(each.name) : []));
}

/** Variables that a statement, or the head of a loop, declares. */
export function boundBy(node: ts.Node): string[] {
  const list = ts.isVariableStatement(node) ? node.declarationList : node;
  return ts.isVariableDeclarationList(list)
    ? list.declarations.flatMap(({ name }) => namesIn(name)) : [];
}

interface Names {
  has(name: string): boolean;
}

/** Caches each file's top-level variables, which every function looks up. */
const TOP_NAMES = new WeakMap<ts.SourceFile, Names>();

/** Returns the top-level variables. These count as initialized, because
 *  functions run after the module has been evaluated. */
function topNamesOf(source: ts.SourceFile): Names {
  const names = TOP_NAMES.get(source)
    ?? new Set(source.statements.filter(ts.isVariableStatement)
      .flatMap(boundBy));
  TOP_NAMES.set(source, names);
  return names;
}

/** Returns the variables and parameters that are initialized before `node`. */
function declaredBefore(node: ts.Node): Names {
  const names = new Set<string>();
  const add = (name: ts.BindingName): void => {
    for (const each of namesIn(name)) names.add(each);
  };
  let inner: ts.Node = node;
  for (let at = node.parent; at !== undefined; at = at.parent) {
    if (ts.isFunctionLike(at)) for (const { name } of at.parameters) add(name);
    const first = ts.isForOfStatement(at) || ts.isForStatement(at)
      ? at.initializer : undefined;
    if (first !== undefined && first !== inner
      && ts.isVariableDeclarationList(first)) {
      for (const { name } of first.declarations) add(name);
    }
    if (ts.isBlock(at)) {
      for (const statement of at.statements) {
        if (statement.pos >= inner.pos) break;
        for (const name of boundBy(statement)) names.add(name);
      }
    }
    inner = at;
  }
  const top = topNamesOf(node.getSourceFile());
  return { has: (name) => names.has(name) || top.has(name) };
}
