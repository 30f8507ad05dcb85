// The kubelet, stage three: probe whether a container is alive and ready. The
// earlier stages are below and need no changes.
// Upstream: pkg/kubelet/prober/worker.go, which runs one worker per probe.

import type { ComponentContext, v1 } from '#engine';
import type { ProbeKind, ProbeResult, Target } from './contract.ts';

// ---- stage three: probes ----

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  // TODO 1: when does the first probe run, and when the next?
  void [probe, clock];
  // TODO 2: which kinds of probe wait for the startup probe?
  void kind;
  const result: ProbeResult = await target.ask();
  // TODO 3: how many equal results in a row are needed before you report?
  void result;
  // TODO 4: when should the loop end?
}

export * from '../kubelet-restart/solution.ts';
