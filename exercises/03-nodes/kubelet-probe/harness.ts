// The kubelet that runs your code, as in the earlier stages. It calls your
// probeLoop for each probe of each container and acts on the results that you
// report. The scenario `scripts` also runs your loop against fake containers
// (see cases.ts).
// Upstream: pkg/kubelet/prober.

import type { Component, ComponentContext } from '#engine';
import { kubeletWith } from '#kit';
import type { KubeletHooks } from '#kit';
import { partsOf } from '../kubelet-restart/harness.ts';
import { suite } from './cases.ts';
import type { Learner } from './contract.ts';
import { guarded } from './driver.ts';

export function harness(learner: Learner): Component {
  return (ctx) => kubeletWith(partsWithProbes(ctx, learner))(ctx);
}

export function partsWithProbes(
  ctx: ComponentContext, learner: Learner,
): Pick<KubeletHooks, 'afterExit' | 'syncPod' | 'probe'> {
  suite.serve(learner, ctx);
  return {
    ...partsOf(ctx, learner),
    probe: (kind, probe, target) =>
      learner.probeLoop(kind, probe, guarded(target, ctx), ctx),
  };
}
