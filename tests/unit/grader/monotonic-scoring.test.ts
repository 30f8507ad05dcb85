// Completing one more part of an exercise must never lower the score. That
// could happen if a check passed only because the behavior it tests never
// occurred.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { paidFor } from './earned-checks.ts';

interface Gap {
  readonly about: string;
  /** Pairs of a piece of the solution and the stub that replaces it while this
   *  part of the exercise is unfinished. */
  readonly undone: readonly (readonly [filled: string, empty: string])[];
}

/** The last unfinished parts of each exercise, in the order in which a learner
 *  would complete them. */
const LEFT: Readonly<Record<string, readonly Gap[]>> = {
  'scheduler-filter': [{
    about: 'taints',
    undone: [["taint.effect !== 'PreferNoSchedule'\n      "
      + '&& !isTolerated(pod, taint)', 'false']],
  }, {
    about: 'cordons, ports and the number of Pods',
    undone: [['cordoned(pod, on.node)\n    ?? ', ''],
      ['    ?? occupied(pod, here)\n    ?? crowded(here)\n', '']],
  }],
  'scheduler-preempt': [{
    about: 'who can stay after all',
    undone: [['=== undefined) stay = more;', '=== null) stay = more;']],
  }, {
    about: 'which node loses least',
    undone: [['best === undefined || isLess(found.harm, best.harm)',
      'best === undefined']],
  }, {
    about: 'who sends nobody away',
    undone: [["if (pod.spec.preemptionPolicy === 'Never') return undefined;",
      '']],
  }],
  'node-evict': [{
    about: 'since when a Pod bears its taints',
    undone: [['old?.uid === uid ? old.since : now', 'now']],
  }, {
    about: 'taints that are gone',
    undone: [[' || taints.length === 0', ''],
      ["if (at === 'never') {\n      clocks.delete(key);",
        "if (at === 'never') {"]],
  }],
};

function without(solution: string, gaps: readonly Gap[]): string {
  return gaps.flatMap(({ undone }) => undone)
    .reduce((text, [filled, empty]) => {
      assert.equal(text.split(filled).length, 2, filled);
      return text.replace(filled, empty);
    }, solution);
}

for (const [slug, gaps] of Object.entries(LEFT)) {
  test(`${slug} pays no less for one more gap`, async () => {
    const { exercise, folder, solution } = await loadExercise(slug);
    let before = 0;
    for (let done = 0; done <= gaps.length; done += 1) {
      const text = without(solution, gaps.slice(done));
      const paid = await paidFor(exercise, folder, text);
      const points = exercise.spec.checks.filter(({ id }) => paid.includes(id))
        .reduce((sum, each) => sum + each.points, 0);
      assert.ok(points >= before, `${before} points before ${
        gaps[done - 1]?.about}, then ${points}`);
      before = points;
    }
  });
}
