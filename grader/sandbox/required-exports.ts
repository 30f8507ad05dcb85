// Finds the functions that a learner's file must export. The exercise's
// contract.ts declares them in the `Learner` interface.

import ts from 'typescript';

/** Returns the names of the required members of the `Learner` interface in an
 *  exercise's contract.ts. */
export function calledIn(contract: string): readonly string[] {
  const source = ts.createSourceFile('contract.ts', contract,
    ts.ScriptTarget.ES2023);
  return source.statements.flatMap((each) => (
    ts.isInterfaceDeclaration(each) && each.name.text === 'Learner'
      ? each.members.flatMap(({ name, questionToken }) => (
        name !== undefined && ts.isIdentifier(name)
          && questionToken === undefined ? [name.text] : []))
      : []));
}

/** Returns the number of the line that declares `name`, or 1 if there is none.
 *  An error about a missing `export` points at this line. */
export function lineOf(name: string, text: string): number {
  const declared = new RegExp(
    String.raw`^(?:async\s+)?(?:function\*?|const|let|var|class)\s+${name}\b`);
  const line = text.split('\n').findIndex((each) => declared.test(each));
  return Math.max(line, 0) + 1;
}
