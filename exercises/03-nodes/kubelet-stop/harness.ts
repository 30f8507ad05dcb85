// The kubelet that runs your code, as in the earlier stages. When a Pod is
// deleted, the kubelet calls your terminatePod and does not stop anything
// itself.
// Upstream: SyncTerminatingPod in pkg/kubelet.

import type { Component } from '#engine';
import { kubeletWith } from '#kit';
import type { PodSteps } from '#kit';
import { partsWithProbes } from '../kubelet-probe/harness.ts';
import { idFor, stepsFor } from '../kubelet-start/harness.ts';
import type { LastContext, Learner } from './contract.ts';

export function harness(learner: Learner): Component {
  return (ctx) => kubeletWith({
    ...partsWithProbes(ctx, learner),
    endPod: (steps) =>
      learner.terminatePod(steps.pod, { ...ctx, ...lastStepsFor(steps) }),
  })(ctx);
}

function lastStepsFor(steps: PodSteps): Pick<LastContext, 'cri' | 'report'> {
  return {
    cri: {
      ...stepsFor(steps).cri,
      preStop: (id, container, withinMs) =>
        steps.preStop(idFor('preStop', id), container, withinMs),
      stopContainer: (id, container, graceMs) =>
        steps.stopContainer(idFor('stopContainer', id), container, graceMs),
      stopPodSandbox: (id) =>
        steps.stopPodSandbox(idFor('stopPodSandbox', id)),
    },
    report: ({ phase, ready }) =>
      steps.told({ phase, isReady: ready, saysEnd: true }),
  };
}
