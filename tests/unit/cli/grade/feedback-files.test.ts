// Tests the feedback file that grading writes for each learner.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Graded } from '@clusterwright/grader';
import { writeLearners } from '../../../../cli/grade/feedback-files.ts';
import { FAILING } from '../../../browser/fixture/verdicts.ts';
import { folderWith } from '../../../harness/class-folder.ts';

/** A verdict for first-loop in which all three checks failed. */
const VERDICT: Graded['verdict'] = {
  ...FAILING, exercise: 'first-loop',
  checks: FAILING.checks.map((check, i) => ({
    ...check, status: 'fail', sentence: `Sentence ${i}.`,
    expected: `wish ${i}`, happened: `fact ${i}`,
  })),
};

function written(
  out: string, names: readonly string[], isWhole = true,
): readonly string[] {
  writeLearners(out, names.map((submission) =>
    ({ submission, title: 'Keep one Pod alive', verdict: VERDICT })), isWhole);
  return readdirSync(join(out, 'learners'))
    .filter((name) => name !== '.written.json').toSorted();
}

test('each failed check is explained to a learner', () => {
  const out = folderWith({});
  written(out, ['ada']);
  const text = readFileSync(join(out, 'learners', 'ada.txt'), 'utf8');
  for (const i of VERDICT.checks.keys()) {
    assert.equal(text.split(`wish ${i}`).length, 2, text);
    assert.equal(text.split(`fact ${i}`).length, 2, text);
  }
  assert.match(text, /^ ✗ Sentence 1\.\n expected {3}wish 1$/m);
});

test('a text goes with its row, unless somebody else has changed it', () => {
  const out = folderWith({ 'learners/mine.txt': 'a note' });
  assert.deepEqual(written(out, ['ada', 'bob', 'cy']),
    ['ada.txt', 'bob.txt', 'cy.txt', 'mine.txt']);
  writeFileSync(join(out, 'learners', 'bob.txt'), 'well done');
  assert.deepEqual(written(out, ['dee'], false),
    ['ada.txt', 'bob.txt', 'cy.txt', 'dee.txt', 'mine.txt']);
  assert.deepEqual(written(out, ['ada']), ['ada.txt', 'bob.txt', 'mine.txt']);
});

test('Moodle knows whose a text is', () => {
  const long = 'x'.repeat(60);
  const names = written(folderWith({}), [
    'Ada Lovelace_482_assignsubmission_file',
    `${long}_483_assignsubmission_file_`,
    'Lab 3 - Bob_484_assignsubmission_file',
  ]);
  assert.deepEqual(names.map((name) => name.replace(/x+ \w{8}/, 'LONG')), [
    'Ada Lovelace_482_assignsubmission_file_feedback.txt',
    'Lab 3 - Bob_484_assignsubmission_file_feedback.txt',
    'LONG_483_assignsubmission_file_feedback.txt',
  ]);
});
