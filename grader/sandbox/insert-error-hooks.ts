// Rewrites a learner's JavaScript so that it behaves the same in all JavaScript
// engines:
//
// - Caught errors are normalized before the learner's code sees them.
// - Tail calls are wrapped in an identity function. Otherwise WebKit drops the
//   caller from the stack, and infinite recursion never overflows.
//
// Line numbers are preserved.

import ts from 'typescript';
import { edited } from './text-edits.ts';
import type { Edit } from './text-edits.ts';

/** The hook functions that the sandbox's support code exports. */
export const HOOKS = ['caught', 'handedBack'] as const;

/** Inserts calls to the `caught` and `handedBack` hooks into `javaScript`, a
 *  learner's module with its types stripped. `ground` is the specifier of the
 *  module that exports the hooks. */
export function withHooks(
  file: string,
  javaScript: string,
  ground: string,
): string {
  const source = ts.createSourceFile(
    file, javaScript, ts.ScriptTarget.ES2023, true, ts.ScriptKind.JS,
  );
  let prefix = '$';
  while (source.text.includes(`${prefix}${HOOKS[0]}`)
    || source.text.includes(`${prefix}${HOOKS[1]}`)) prefix += '$';
  const [caught, handedBack] = HOOKS.map((name) => prefix + name);
  const edits: Edit[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCatchClause(node)) {
      edits.push(...editsOfCatch(node, source, caught!));
      visit(node.block);
      return;
    }
    const last = resultOf(node);
    if (last !== undefined && endsInCall(last)) {
      // Double parentheses, in case this is a comma expression.
      edits.push({ from: last.getStart(source), text: `${handedBack}((` },
        { from: last.end, text: '))', isEnd: true });
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  if (edits.length === 0) return javaScript;
  const names = HOOKS.map((name) => `${name} as ${prefix}${name}`);
  return `import { ${names.join(', ')} } from '${ground}';${
    edited(javaScript, edits)}`;
}

function editsOfCatch(
  { variableDeclaration, block }: ts.CatchClause,
  source: ts.SourceFile,
  caught: string,
): Edit[] {
  if (variableDeclaration === undefined) return [];
  const { name } = variableDeclaration;
  const from = block.getStart(source) + 1;
  if (ts.isIdentifier(name)) {
    return [{ from, text: `${caught}(${name.text});` }];
  }
  // The `catch` clause destructures the error. Move its pattern, with any line
  // breaks, into the block, so that the error can be normalized first.
  const start = name.getStart(source);
  const pattern = name.getText(source);
  const whole = `${caught}Whole`;
  return [
    { from: start, to: name.end, text: whole },
    { from, text: `let ${pattern} = ${caught}(${whole});` },
  ];
}

/** Returns the expression of a return statement or a concise arrow function. */
function resultOf(node: ts.Node): ts.Expression | undefined {
  if (ts.isReturnStatement(node)) return node.expression;
  return ts.isArrowFunction(node) && !ts.isBlock(node.body)
    ? node.body : undefined;
}

/** Whether the expression has a call in tail position. */
function endsInCall(node: ts.Expression): boolean {
  let inner = node;
  while (ts.isParenthesizedExpression(inner)) inner = inner.expression;
  if (ts.isConditionalExpression(inner)) {
    return endsInCall(inner.whenTrue) || endsInCall(inner.whenFalse);
  }
  if (ts.isBinaryExpression(inner)) {
    return HANDS_ON.includes(inner.operatorToken.kind)
      && endsInCall(inner.right);
  }
  return ts.isCallExpression(inner) || ts.isTaggedTemplateExpression(inner);
}

const HANDS_ON: readonly ts.SyntaxKind[] = [
  ts.SyntaxKind.AmpersandAmpersandToken, ts.SyntaxKind.BarBarToken,
  ts.SyntaxKind.QuestionQuestionToken, ts.SyntaxKind.CommaToken,
];
