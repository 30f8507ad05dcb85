// The kubelet around your parts, as in the stages before. For each probe of
// each container it calls your probeLoop, and does what follows from what you
// tell. In the scenario `scripts` your loop is also given containers that are
// none: each answers after a script, and what you did is noted.
// Real thing: pkg/kubelet/prober.

import type { Component, ComponentContext } from '#engine';
import { kubeletWith } from '#kit';
import type { GivenParts } from '#kit';
import { partsOf } from '../kubelet-restart/harness.ts';
import { suite } from './cases.ts';
import type { Learner } from './contract.ts';
import { guarded } from './driver.ts';

export function harness(learner: Learner): Component {
  return (ctx) => kubeletWith(partsWithProbes(ctx, learner))(ctx);
}

export function partsWithProbes(
  ctx: ComponentContext, learner: Learner,
): Pick<GivenParts, 'afterExit' | 'syncPod' | 'probe'> {
  suite.serve(learner, ctx);
  return {
    ...partsOf(ctx, learner),
    probe: (kind, probe, target) =>
      learner.probeLoop(kind, probe, guarded(target, ctx), ctx),
  };
}
