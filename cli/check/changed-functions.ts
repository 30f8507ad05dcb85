// Finds the functions in which a known wrong answer differs from the solution.
// The line that the grader blames for the failure should be in one of them.

import ts from 'typescript';

/** A top-level function, class member or variable statement. */
export interface CodeUnit {
  readonly name: string;
  /** The first and last line numbers, 1-based. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly isFunction: boolean;
}

/** Returns the declarations of `after` that are new or changed since `before`,
 *  plus those that use a new or changed constant. */
export function changedParts(
  before: string, after: string,
): readonly CodeUnit[] {
  const old = new Set(partsOf(before).map(({ text }) => text));
  const parts = partsOf(after);
  const changed = parts.filter(({ text }) => !old.has(text));
  const values = changed.filter(({ isFunction }) => !isFunction)
    .map(({ name }) => new RegExp(`\\b${name}\\b`));
  return parts.filter((part) => changed.includes(part)
    || values.some((value) => value.test(part.text)));
}

function partsOf(text: string): readonly CodeUnit[] {
  const source = ts.createSourceFile(
    'learner.ts', text, ts.ScriptTarget.ES2023, true, ts.ScriptKind.TS,
  );
  const lineAt = (at: number): number =>
    source.getLineAndCharacterOfPosition(at).line + 1;
  const partOf = (node: ts.Node, name: ts.Node | undefined): CodeUnit => ({
    name: name?.getText(source) ?? 'constructor',
    from: lineAt(node.getStart(source)), to: lineAt(node.end),
    text: node.getText(source),
    isFunction: !ts.isVariableStatement(node),
  });
  return source.statements.flatMap((node): CodeUnit[] => {
    if (ts.isClassDeclaration(node)) {
      return node.members.map((member) => partOf(member, member.name));
    }
    if (ts.isFunctionDeclaration(node)) return [partOf(node, node.name)];
    if (!ts.isVariableStatement(node)) return [];
    const [first] = node.declarationList.declarations;
    return [partOf(node, first?.name)];
  });
}
