// Polls `hasStarted` every second, and probes as soon as it is true.

import type { ComponentContext, v1 } from '#engine';
import type { ProbeKind, ProbeResult, Target } from '../../contract.ts';

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  const { initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  await clock.sleep(initialDelaySeconds * 1_000);
  while (kind !== 'startup' && !target.hasStarted) {
    if (target.isOver) return;
    await clock.sleep(1_000);
  }
  const needed: Record<ProbeResult, number> = {
    success: probe.successThreshold ?? 1, failure: probe.failureThreshold ?? 3,
  };
  const left = { ...needed };
  while (!target.isOver) {
    const result = await target.ask();
    const other = result === 'success' ? 'failure' : 'success';
    left[other] = needed[other];
    left[result] -= 1;
    if (left[result] <= 0) {
      target.tell(result);
      if (kind === 'startup' && result === 'success') return;
    }
    await clock.sleep(periodSeconds * 1_000);
  }
}

export * from '../../../kubelet-restart/solution.ts';
