// Starts your scheduling loop. When the earlier stages are graded again, your
// `filter` and `scores` run in the harnesses of those stages instead of in your
// loop.
// Real thing: cmd/kube-scheduler.

import type { Component } from '#engine';
import { harness as schedulerFilter } from '../scheduler-filter/harness.ts';
import { harness as schedulerScore } from '../scheduler-score/harness.ts';
import type { Learner } from './contract.ts';

const EARLIER: Readonly<Record<string, (learner: Learner) => Component>> = {
  'scheduler-filter': schedulerFilter,
  'scheduler-score': schedulerScore,
};

export function harness(learner: Learner): Component {
  return (ctx) => {
    const earlier = EARLIER[ctx.flags['exercise'] ?? ''];
    if (earlier !== undefined) return earlier(learner)(ctx);
    ctx.spawn('scheduling', () => learner.run(ctx));
  };
}
