// Puts your filter, your scores and your choice into the engine's own
// scheduler. Where no node can take a Pod it asks you who has to leave. It
// notes on the Pod for which node it waits, and asks the victims to go, with
// their grace period. When something has changed, it tries the Pod again. Your
// answers are on the timeline.
// Real thing: pkg/scheduler/framework/preemption.

import { keyOf } from '#engine';
import type { Component, ComponentContext, v1 } from '#engine';
import type { GivenDecisions } from '#kit';
import { schedulerOf } from '../scheduler-filter/harness.ts';
import { harness as schedulerQueue } from '../scheduler-queue/harness.ts';
import { totalsBy } from '../scheduler-score/harness.ts';
import { suite } from './cases.ts';
import type { Budgets, Learner, NodeInfo, Preemption } from './contract.ts';
import { answerInWords } from './journal.ts';

const EARLIER = ['scheduler-filter', 'scheduler-score', 'scheduler-queue'];

export function harness(learner: Learner): Component {
  return (ctx) => {
    // The previous stage's harness runs the scenarios of all earlier stages.
    const isEarlier = EARLIER.includes(ctx.flags['exercise'] ?? '');
    if (isEarlier) return schedulerQueue(learner)(ctx);
    suite.serve(learner, ctx);
    schedulerOf(learner, decisionsOf(ctx, learner))(ctx);
  };
}

function decisionsOf(
  ctx: ComponentContext, learner: Learner,
): Pick<GivenDecisions, 'score' | 'choose'> {
  /** Uid of a Pod that waits -> the last answer about it. */
  const said = new Map<string, string>();
  return {
    score: totalsBy(learner),
    choose(pod, on, budgets) {
      const chosen = checkedChoice(learner, pod, on, budgets);
      const text = answerInWords(keyOf(pod), chosen && {
        nodeName: chosen.nodeName, victims: chosen.victims.map(keyOf),
      });
      const { uid } = pod.metadata;
      if (said.get(uid) !== text) ctx.log(text);
      said.set(uid, text);
      return chosen;
    },
  };
}

/** Stops who names no node, or somebody who is not on it. */
function checkedChoice(
  learner: Learner, pod: v1.Pod, on: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  const there = new Map(on.map(({ node, pods }) =>
    [node.metadata.name, new Set(pods.map(({ metadata }) => metadata.uid))]));
  const chosen = learner.choose(pod, on, budgets);
  if (chosen === undefined) return undefined;
  const uids = there.get(chosen?.nodeName);
  const isRight = uids !== undefined && Array.isArray(chosen.victims)
    && chosen.victims.every((each) => uids.has(each?.metadata?.uid));
  if (isRight) return chosen;
  throw new Error('expected undefined, or the name of one of the nodes with '
    + 'Pods of that node as its victims');
}
