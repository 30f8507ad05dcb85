// Plugs your `filter` and `scores` into the built-in scheduler. The scheduler
// weights your scores, adds them up and picks the node with the highest total,
// breaking ties at random. If only one node passes the filter, `scores` is not
// called.
// Real thing: RunScorePlugins in pkg/scheduler/framework/runtime. There, a
// score outside 0 to 100 fails the scheduling attempt. Here it counts as 0.

import type { Component } from '#engine';
import type { SchedulerDecisions } from '#kit';
import { schedulerOf } from '../scheduler-filter/harness.ts';
import { scoresOf, suite } from './cases.ts';
import type { Learner } from './contract.ts';
import { totalOf } from './model.ts';

export function harness(learner: Learner): Component {
  const scheduler = schedulerOf(learner, { score: totalsBy(learner) });
  return (ctx) => {
    suite.serve(learner, ctx);
    scheduler(ctx);
  };
}

/** Turns the learner's scores into one weighted total per node. */
export function totalsBy(
  { scores }: Pick<Learner, 'scores'>,
): NonNullable<SchedulerDecisions['score']> {
  return (pod, feasible) => {
    const given = scores(pod, feasible);
    return new Map(feasible.map(({ node: { metadata: { name } } }) =>
      [name, totalOf(scoresOf(given, name))]));
  };
}
