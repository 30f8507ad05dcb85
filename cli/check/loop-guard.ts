// Adds an iteration limit to the loops in a source file. Mutation testing
// easily produces infinite loops, and code that runs in this process cannot be
// interrupted.

import ts from 'typescript';
import { edited } from '../../grader/sandbox/index.ts';
import type { Edit } from '../../grader/sandbox/index.ts';

/** The limit on loop iterations, more than any correct answer needs in one
 *  scenario. */
const ROUNDS_MAX = 1_000_000;
const ROUND = 'if (($rounds += 1) > ROUNDS_MAX) throw new Error("endless");'
  .replace('ROUNDS_MAX', String(ROUNDS_MAX));

/** Returns the source with loop guards. Only loops with a block body get
 *  one. */
export function withoutEndless(text: string): string {
  const source = ts.createSourceFile('own.ts', text, ts.ScriptTarget.ES2023);
  const edits: Edit[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isIterationStatement(node, false) && ts.isBlock(node.statement)) {
      edits.push({ from: node.statement.getStart(source) + 1, text: ROUND });
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return `let $rounds = 0;${edited(text, edits)}`;
}
