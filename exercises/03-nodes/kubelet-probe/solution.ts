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
  const { initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  const { successThreshold = 1, failureThreshold = 3 } = probe;
  let last: ProbeResult | undefined;
  let inRow = 0;
  await clock.sleep(initialDelaySeconds * 1_000);
  while (!target.isOver) {
    // Liveness and readiness probes wait until the startup probe has passed.
    if (kind === 'startup' || target.hasStarted) {
      const result = await target.ask();
      inRow = result === last ? inRow + 1 : 1;
      last = result;
      const enough = result === 'success' ? successThreshold : failureThreshold;
      if (inRow >= enough) target.tell(result);
      if (inRow >= enough && kind === 'startup') return;
    }
    await clock.sleep(periodSeconds * 1_000);
  }
}

export * from '../kubelet-restart/solution.ts';
