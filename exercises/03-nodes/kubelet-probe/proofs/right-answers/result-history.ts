// Keeps a list of all probe results, and checks the most recent ones.

import type { ComponentContext, v1 } from '#engine';
import type { ProbeKind, ProbeResult, Target } from '../../contract.ts';

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  const notes: ProbeResult[] = [];
  const ends = (result: ProbeResult, count = 1): boolean =>
    notes.length >= count && notes.slice(-count).every((one) => one === result);
  await clock.sleep((probe.initialDelaySeconds ?? 0) * 1_000);
  while (!target.isOver) {
    if (target.hasStarted || kind === 'startup') {
      notes.push(await target.ask());
      if (ends('failure', probe.failureThreshold)) target.tell('failure');
      if (ends('success', probe.successThreshold)) {
        target.tell('success');
        if (kind === 'startup') break;
      }
    }
    await clock.sleep((probe.periodSeconds ?? 10) * 1_000);
  }
}

export * from '../../../kubelet-restart/solution.ts';
