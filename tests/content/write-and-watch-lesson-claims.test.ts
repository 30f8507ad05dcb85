// Checks the lessons on concurrent writes and watches against their
// simulations. Also checks that every step of their interactive experiments has
// a caption and a picture.
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import assert from 'node:assert/strict';
import type { appsv1 } from '@clusterwright/engine';
import { EXPERIMENTS } from '../../site/widgets/experiments/registry.ts';
import { pictureView } from '../../site/widgets/experiments/view.ts';
import { gap } from '../../site/widgets/experiments/watch-gap/steps.ts';
import { storm } from '../../site/widgets/experiments/workqueue-burst/steps.ts';
import { turnstiles }
  from '../../site/widgets/experiments/lost-update/steps.ts';
import { playLesson } from '../../site/client/lesson-run.ts';
import { recordedCalls } from '../../site/build/recorded-calls.ts';
import { all } from './lessons.ts';
import { lessonRun, SCENARIOS, writes } from './runs.ts';

const WORDS_MAX = 16;

test('every experiment stands in one lesson', () => {
  assert.deepEqual(all('Experiment').map(({ props }) => props['name']).sort(),
    Object.keys(EXPERIMENTS).sort());
});

for (const [name, make] of Object.entries(EXPERIMENTS)) {
  test(`${name} has a run for each choice, and words for each step`, () => {
    const experiment = make();
    const { choices, variants } = experiment;
    assert.equal(new Set(variants.map(({ chosen }) => chosen.join())).size,
      choices.reduce((count, { options }) => count * options.length, 1));
    for (const moment of variants.flatMap(({ moments }) => moments)) {
      const { says, because } = moment;
      assert.ok(says.split(' ').length <= WORDS_MAX, says);
      assert.doesNotMatch(
        `${says} ${because} ${pictureView(experiment.name, moment).text}`,
        /undefined|NaN|\[object/);
    }
  });
}

test('four of six orders lose a passenger, and none with versions', () => {
  const ends = turnstiles().variants.map(({ moments }) => {
    const { before, passed, stored } = moments.at(-1)!.scene;
    return `${stored.count} of ${before + passed.length}`;
  });
  const row = (overlapping: string): string[] => [
    ...Array<string>(4).fill(overlapping), '43 of 43', '43 of 43'];
  assert.deepEqual(ends,
    [...row('42 of 43'), ...row('43 of 43'), ...row('42 of 42')]);
});

test('a stale update is rejected, and only spec raises the generation',
  async () => {
    const run = await lessonRun('old-copy');
    assert.match(run.said.join(), /Conflict/);
    const all = writes(run, 'replicasets.apps').slice(1);
    assert.deepEqual(
      all.filter(({ before, after }) => (
        before!.metadata.generation !== after!.metadata.generation))
        .map(({ by }) => by),
      ['controllers/colleague', 'kubectl']);
    const { status } = all.at(-1)!.after as appsv1.ReplicaSet;
    assert.equal(status?.observedGeneration, 3);
  });

test('only a watch whose place is forgotten leads to a second list', () => {
  const [flooded, quiet, connected] = gap().variants.map(({ moments }) => ({
    lines: moments.map(({ scene }) => scene.line)
      .filter((line, at, lines) => line !== lines[at - 1] && line !== 'whole'),
    calls: moments.at(-1)!.scene.calls.slice(3),
    words: moments.map(({ because }) => because).join(' '),
  }));
  assert.deepEqual(flooded!.lines,
    ['list', 'watch', 'cut', 'expired', 'list', 'watch']);
  assert.match(flooded!.words, /410 Expired: “too old resource version/);
  assert.deepEqual(flooded!.calls.toSorted(),
    ['onAdd shop', 'onDelete crew', 'onUpdate web']);
  assert.deepEqual(quiet!.lines, ['list', 'watch', 'cut', 'watch']);
  assert.deepEqual(quiet!.calls,
    ['onAdd guest', 'onDelete guest', 'onDelete crew', 'onAdd shop']);
  assert.deepEqual(connected!.calls, quiet!.calls);
});

test('a controller that has missed a rush creates one Pod', async () => {
  const created = writes(await lessonRun('rush-missed'), 'pods')
    .filter(({ s, before }) => s > 10 && before === undefined);
  assert.equal(created.length, 1);
  const { figure } = await playLesson({
    title: '', scenario: SCENARIOS.get('rush-missed')!, from: 9,
  });
  assert.deepEqual(figure.stretches.map(([, name]) => name),
    ['cut off', 'back']);
  assert.ok(figure.steps.some(({ says }) => says.includes('forgets')));
});

test('keys are in one hand at a time, and their waits double', () => {
  const [keys, changes, failing] = storm().variants.map(({ moments }) => ({
    ...moments.at(-1)!.scene,
    busyMax: Math.max(...moments.map(({ scene }) => (
      scene.hands.filter((hand) => hand !== null).length))),
  }));
  assert.deepEqual([keys!.heard, keys!.passes, keys!.busyMax], [50, 2, 1]);
  assert.deepEqual([changes!.passes, changes!.busyMax], [51, 2]);
  assert.deepEqual(failing!.waits, [5, 10, 20, 40, 80, 160, 320, 640]);
});

test('the recorded calls of the lessons show a conflict and an expiry', () => {
  const text = readFileSync('recordings/api/api-semantics.jsonl', 'utf8');
  const [updates, watches] = all('RecordedCalls').map(({ props }) => (
    recordedCalls(text, JSON.parse(props['numbers']!) as number[]).calls));
  assert.deepEqual(updates!.map(({ answers }) => answers[0]!.slice(0, 3)),
    ['200', '200', '409', '200']);
  assert.match(updates!.at(-1)!.carries, /no version/);
  assert.match(watches!.at(-1)!.answers.join(), /^ERROR 410 Expired: too old/);
  assert.throws(() => recordedCalls(text, [0]), /no exchange has n=0/);
});
