// The kubelet, stage three: is a container alive, and can it serve? The stages
// before stand below, and stay as they are.
// Real thing: pkg/kubelet/prober/worker.go, a worker for each probe.

import type { ComponentContext, v1 } from '#engine';
import type { ProbeKind, ProbeResult, Target } from './contract.ts';

// ---- stage three: probes ----

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  // TODO 1: when is the first time, and when the next?
  void [probe, clock];
  // TODO 2: who waits for whom?
  void kind;
  const result: ProbeResult = await target.ask();
  // TODO 3: how many of one kind, one after the other, does it take?
  void result;
  // TODO 4: when is there nobody left to ask?
}

export * from '../kubelet-restart/solution.ts';
