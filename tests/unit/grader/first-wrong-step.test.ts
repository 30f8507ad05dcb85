// Tests which timeline row is marked as the learner's first wrong step. It is
// the step that the failure names, or else the step that should have happened
// by then. A row that is the same in the reference solution's run is never
// marked.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EntryBody, JournalEntry } from '../../../engine/index.ts';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { TextJudge } from '../../../cli/judging/judging.ts';
import type { Failure, Run } from '../../../grader/kit/check.ts';
import { whenText } from '../../../grader/verdict/timeline-labels.ts';
import { pairedAround } from '../../../grader/judge/results.ts';
import { journal, object, request, stored } from '../timeline/entries.ts';

const OWN = 'tainter';

function run(entries: readonly JournalEntry[]): Run {
  const of = (kind: string) => entries.filter((entry) => entry.kind === kind);
  return { actor: OWN, entries, of } as unknown as Run;
}

function node(name: string, by = OWN): EntryBody {
  const after = object('Node', name);
  return stored({ resource: 'nodes', key: name, by, after });
}

/** Returns the marked row's time and the text of its two cells. */
function marked(
  yours: readonly JournalEntry[], reference: readonly JournalEntry[],
  failure: Partial<Failure>,
) {
  const rows = pairedAround(run(yours), run(reference),
    { at: 5_000, expected: 'node-1', happened: 'none', look: '', ...failure });
  const wrong = rows.filter(({ isFirstWrong }) => isFirstWrong);
  assert.ok(wrong.length <= 1);
  return wrong.map((row) => [row.at,
    ...(['yours', 'reference'] as const).map((side) =>
      `${row[side] ?? ''}${whenText(row, side)}`)])[0];
}

const DONE = journal([1_000, 'etcd', node('node-1')]);

test('what never came is marked where it was due', () => {
  assert.deepEqual(marked([], DONE, {}),
    [5_000, 'nothing here', 'tainter created node/node-1, at 1.0 s']);
});

test('what came too late is marked where it was due', () => {
  const late = journal([9_000, 'etcd', node('node-1')]);
  assert.deepEqual(marked(late, DONE, {}), [
    5_000, 'due by 5.0 s, came at 9.0 s',
    'tainter created node/node-1, at 1.0 s',
  ]);
});

test('of several that are missing it is the one the failure is about', () => {
  const both = journal(
    [1_000, 'etcd', node('node-1')], [1_001, 'etcd', node('node-2')]);
  assert.match(String(marked([], both, {})), /node-1/);
  assert.match(String(marked([], both, { expected: 'node-2' })), /node-2/);
});

test('the occasion that a failure names is not the fault', () => {
  const crash = journal([500, 'node-2', node('node-2', 'kubelet')]);
  assert.match(String(marked(crash, [...crash, ...DONE], { entries: crash })),
    /nothing here,tainter created node\/node-1/);
});

test('a refused request is a row, at the time when it was sent', () => {
  const asked = journal([2_000, OWN, request(409, { verb: 'create' })]);
  assert.deepEqual(marked([...DONE, ...asked], DONE, { entries: asked }),
    [0, 'tainter create pod/web 409', 'no entry']);
});

test('where no step differs there is no mark', () => {
  assert.equal(marked(DONE, DONE, {}), undefined);
  assert.equal(marked(DONE, DONE, { entries: DONE }), undefined);
});

test('no near-miss of first-loop has its mark on an equal row', async () => {
  const loaded = await loadExercise('first-loop');
  const misses = loaded.nearMisses;
  const judge = new TextJudge(1);
  let marks = 0;
  try {
    for (const { name, text } of misses.values()) {
      const { checks } = await judge.judge(loaded, text,
        { seeds: 'public', stopAtFirst: true });
      const { paired = [] } = checks.find(({ status }) => status === 'fail')!;
      const wrong = paired.filter(({ isFirstWrong }) => isFirstWrong);
      assert.ok(wrong.every(({ isEqual, actor }) =>
        !isEqual && actor.endsWith('keep-one')), name);
      marks += wrong.length;
    }
  } finally {
    judge.close();
  }
  // One of the wrong answers gets no mark. Its only mistake is making too many
  // reads, and timelines do not show reads.
  assert.equal(marks, misses.size - 1);
});
