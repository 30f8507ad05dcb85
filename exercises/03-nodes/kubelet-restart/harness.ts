// The kubelet around your syncPod, as in the stage before. What has ended it
// asks you about: afterExit says when it runs again, and phaseOf what the Pod
// says of itself, in the place of what syncPod reports.
// Real thing: computePodActions and doBackOff in pkg/kubelet/kuberuntime, and
// getPhase in pkg/kubelet.

import type { Component, ComponentContext } from '#engine';
import { describeMissing, kubeletWith } from '#kit';
import type { GivenParts } from '#kit';
import { stepsFor } from '../kubelet-start/harness.ts';
import { suite } from './cases.ts';
import type { Learner } from './contract.ts';

export function harness(learner: Learner): Component {
  return (ctx) => kubeletWith(partsOf(ctx, learner))(ctx);
}

/** What becomes of a Pod's containers while it is to run. Later stages have
 *  these parts too, and are asked the same questions. */
export function partsOf(
  ctx: ComponentContext, learner: Learner,
): Pick<GivenParts, 'afterExit' | 'syncPod'> {
  suite.serve(learner, ctx);
  return {
    afterExit: (policy, exits, now) =>
      needed('afterExit', learner.afterExit(policy, exits, now)),
    async syncPod(steps) {
      let isReady = false;
      await learner.syncPod(steps.pod, {
        ...ctx, ...stepsFor(steps), report: ({ ready }) => { isReady = ready; },
      });
      const now = await steps.list();
      const phase = needed('phaseOf', learner.phaseOf(steps.pod, now));
      steps.tell({ phase, isReady, saysEnd: true });
    },
  };
}

/** Throws where a kubelet could not go on with what it was given. */
function needed<T>(name: string, given: T): T {
  const odd = describeMissing(given);
  if (odd === undefined) return given;
  throw new Error(`your ${name} gives back ${odd}`);
}
