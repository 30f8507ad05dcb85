// Detects syntax newer than ES2023. Some supported browsers cannot parse it, so
// a file that uses it would pass in one place and fail in another.
//
// A pattern passed to RegExp() is checked only if it is a string literal.

import ts from 'typescript';

export interface UnsupportedSyntax {
  readonly start: number;
  readonly length: number;
  readonly message: string;
}

/** An unsupported feature, and what to write instead. */
type Advice = readonly [what: string, instead: string];

const USING: Advice = ['using', 'write const, and clean up in a finally'];
const DECORATOR: Advice = ['a decorator', 'write a call'];
const ACCESSOR: Advice = ['accessor', 'write get and set'];
const ATTRIBUTES: Advice = ['an import with attributes', 'leave them out'];
const DEFER: Advice = ['import defer', 'write import'];
const FLAG_V: Advice = ['the flag v of a pattern', 'write u'];
const PART: Advice = [
  'a flag for a part of a pattern', 'give it to the whole pattern',
];
const SAME_NAME: Advice = [
  'a pattern with two groups of one name', 'give each its own',
];

/** Returns every use of newer syntax, in source order. */
export function newerSyntax(source: ts.SourceFile): UnsupportedSyntax[] {
  const found: UnsupportedSyntax[] = [];
  const visit = (node: ts.Node): void => {
    const told = newerIn(node);
    if (told !== undefined) {
      const start = node.getStart(source);
      const message = `${told[0]} is newer than ES2023, and some browsers `
        + `lack it: ${told[1]}`;
      found.push({ start, length: node.end - start, message });
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

function newerIn(node: ts.Node): Advice | undefined {
  if (ts.isRegularExpressionLiteral(node)) return newerInPattern(node.text);
  if (ts.isNewExpression(node) || ts.isCallExpression(node)) {
    return newerInRegExp(node);
  }
  if (ts.isVariableDeclarationList(node)) {
    return (node.flags & ts.NodeFlags.Using) !== 0 ? USING : undefined;
  }
  if (ts.isDecorator(node)) return DECORATOR;
  if (node.kind === ts.SyntaxKind.AccessorKeyword) return ACCESSOR;
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
    return node.attributes === undefined ? undefined : ATTRIBUTES;
  }
  const isDeferred = ts.isImportClause(node)
    && node.phaseModifier === ts.SyntaxKind.DeferKeyword;
  return isDeferred ? DEFER : undefined;
}

/** Checks a call with literal arguments, such as RegExp('a+', 'g'). */
function newerInRegExp(
  { expression, arguments: given }: ts.NewExpression | ts.CallExpression,
): Advice | undefined {
  if (!ts.isIdentifier(expression) || expression.text !== 'RegExp') {
    return undefined;
  }
  const [text, flags] = [given?.[0], given?.[1]].map((part) => (
    part !== undefined && ts.isStringLiteralLike(part) ? part.text : ''));
  return newerInPattern(`/${text}/${flags}`);
}

/** Checks a regular expression literal, such as '/a+/g'. */
function newerInPattern(text: string): Advice | undefined {
  const end = text.lastIndexOf('/');
  if (text.includes('v', end)) return FLAG_V;
  // Blank out escapes and character classes, where no group can start.
  const plain = text.slice(1, end).replace(/\\.|\[(?:\\.|[^\]\\])*\]/g, '_');
  if (/\(\?[a-z-]+:/.test(plain)) return PART;
  const names = [...plain.matchAll(/\(\?<([^=!>]+)>/g)].map(([, name]) => name);
  return new Set(names).size < names.length ? SAME_NAME : undefined;
}
