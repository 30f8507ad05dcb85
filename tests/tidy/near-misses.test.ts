// Checks that near-misses (known wrong answers) type-check, as a learner's real
// mistakes would.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import ts from 'typescript';
import { exerciseFolders } from '../../cli/course/load-exercise.ts';
import { loadExercise } from '../../cli/course/exercises.ts';
import { compile } from './compile.ts';

test('near-misses have no type error', async () => {
  const folders = exerciseFolders();
  const all = await Promise.all(folders.map(async (folder) => {
    const { contract, nearMisses } =
      await loadExercise(folder.split('/').at(-1)!);
    // Use contract.ts (the exercise's types) as the editor sees it, merged with
    // the contracts of the earlier exercises that it builds on.
    return [
      { path: `${folder}/contract.ts`, text: contract },
      ...[...nearMisses.values()].map(({ name, text }) => (
        { path: `${folder}/near-miss-${name}.ts`, text })),
    ];
  }));
  const program = compile(all.flat());
  // Check only the wrong answers. The regular type check covers the files that
  // they import.
  const found = program.getRootFileNames().flatMap((name) => {
    const source = program.getSourceFile(name);
    return [
      ...program.getSyntacticDiagnostics(source),
      ...program.getSemanticDiagnostics(source),
    ];
  }).map((it) => (
    `${it.file?.fileName}: ${ts.flattenDiagnosticMessageText(
      it.messageText, '\n')}`));
  assert.deepEqual(found, []);
});
