// Puts your filter and your scores into the engine's own scheduler. It weighs
// your numbers, adds them up and takes the node with the highest sum; among
// equals chance decides. Where only one node may take the Pod, you are not
// asked.
// Real thing: RunScorePlugins in pkg/scheduler/framework/runtime. Different: a
// number that is none from 0 to 100 counts as 0; there the attempt fails.

import type { Component } from '#engine';
import type { GivenDecisions } from '#kit';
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

/** Weighs the learner's numbers of each node, and adds them up. */
export function totalsBy(
  { scores }: Pick<Learner, 'scores'>,
): NonNullable<GivenDecisions['score']> {
  return (pod, feasible) => {
    const given = scores(pod, feasible);
    return new Map(feasible.map(({ node: { metadata: { name } } }) =>
      [name, totalOf(scoresOf(given, name))]));
  };
}
