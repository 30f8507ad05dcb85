// Puts your filter and your scores into the engine's own scheduler. It weighs
// your numbers, adds them up and takes the node with the highest sum; among
// equals chance decides. Where only one node may take the Pod, you are not
// asked.
// Real thing: RunScorePlugins in pkg/scheduler/framework/runtime. Different: a
// number that is none from 0 to 100 counts as 0; there the attempt fails.

import { nodes } from '#engine';
import type { Component } from '#engine';
import type { GivenDecisions } from '#kit';
import { askWhenWanted } from '../../../grader/kit/case-transport.ts';
import { schedulerOf } from '../scheduler-filter/harness.ts';
import type { Learner } from './contract.ts';
import { answerTo, questions, scoresOf, wordsOf } from './questions.ts';
import { totalOf } from './totals.ts';

export function harness(learner: Learner): Component {
  const scheduler = schedulerOf(learner, { score: totalsBy(learner) });
  return (ctx) => {
    askWhenWanted(ctx, ctx.informer(nodes), questions, (question) => {
      try {
        return answerTo(question, learner);
      } catch (error) {
        // Errors have their line, but only here it is known what was asked.
        ctx.log(`asked about ${wordsOf(question)}`);
        throw error;
      }
    }, 'scores');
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
