// Instruments a learner's JavaScript with a probe call after each statement, so
// that the editor and the CLI can show the variables' values each time a line
// ran. Line numbers are preserved.

import ts from 'typescript';
import { VALUE_PROBE } from './sandbox.ts';
import { edited } from './text-edits.ts';
import type { Edit } from './text-edits.ts';
import { boundBy, isInFunction, valuesIn } from './instrument-trace.ts';

/** Inserts calls that record variable values into `javaScript`, a learner's
 *  module with its types stripped. */
export function valued(file: string, javaScript: string): string {
  const source = ts.createSourceFile(
    file, javaScript, ts.ScriptTarget.ES2023, true, ts.ScriptKind.JS,
  );
  const edits: Edit[] = [];
  /** The lines that already have a probe (a call that records their values). A
   *  second probe on the same line would be ambiguous. */
  const told = new Set<number>();
  const lineAt = (at: number): number =>
    source.getLineAndCharacterOfPosition(at).line + 1;
  const probe = (node: ts.Node, names: readonly string[]): string =>
    `${VALUE_PROBE}(${lineAt(node.getStart(source))},${lineAt(node.end)},${
      JSON.stringify(names)},()=>[${names.join(',')}]`;
  /** Wraps an expression in a probe that also records its value. */
  const wrap = (node: ts.Expression): void => {
    edits.push(
      { from: node.getStart(source), text: `${probe(node, valuesIn(node))},(` },
      { from: node.end, text: '))', isEnd: true },
    );
  };
  ts.forEachChild(source, function look(node) {
    const answer = answerOf(node);
    const line = lineAt((answer ?? node).getStart(source));
    if (!isInFunction(answer ?? node) || told.has(line)) {
      ts.forEachChild(node, look);
      return;
    }
    if (answer !== undefined) {
      told.add(line);
      wrap(answer);
    } else if (isStep(node)) {
      told.add(line);
      const names = [...new Set([...boundBy(node), ...valuesIn(node)])];
      // Add braces if the statement is the unbraced body of an `if` or a loop.
      const isAlone = !ts.isBlock(node.parent)
        && !ts.isCaseOrDefaultClause(node.parent);
      edits.push(
        { from: node.getStart(source), text: isAlone ? '{' : '' },
        {
          from: node.end, text: `;${probe(node, names)});${isAlone ? '}' : ''}`,
          isEnd: true,
        },
      );
    } else if (ts.isForOfStatement(node) && ts.isBlock(node.statement)) {
      const { initializer, statement } = node;
      told.add(line);
      edits.push({
        from: statement.getStart(source) + 1,
        text: `${probe(initializer, boundBy(initializer))});`,
      });
    }
    ts.forEachChild(node, look);
  });
  return edited(javaScript, edits);
}

/** Returns a node's condition or return expression, if it has one. */
function answerOf(node: ts.Node): ts.Expression | undefined {
  if (ts.isReturnStatement(node) || ts.isIfStatement(node)
    || ts.isWhileStatement(node) || ts.isSwitchStatement(node)) {
    return node.expression;
  }
  return ts.isArrowFunction(node) && !ts.isBlock(node.body)
    ? node.body : undefined;
}

function isStep(node: ts.Node): boolean {
  return ts.isVariableStatement(node) || (ts.isExpressionStatement(node)
    && !ts.isStringLiteral(node.expression));
}
