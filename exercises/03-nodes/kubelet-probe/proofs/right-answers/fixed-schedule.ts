// Schedules every probe relative to the first, so that the time that probes
// take does not cause drift.

import type { ComponentContext, v1 } from '#engine';
import type { ProbeKind, Target } from '../../contract.ts';

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  const { initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  const { successThreshold = 1, failureThreshold = 3 } = probe;
  const first = clock.now() + initialDelaySeconds * 1_000;
  let good = 0;
  let bad = 0;
  for (let round = 0; ; round += 1) {
    const due = first + round * periodSeconds * 1_000;
    await clock.sleep(Math.max(0, due - clock.now()));
    if (target.isOver) return;
    if (!target.hasStarted && kind !== 'startup') continue;
    if (await target.ask() === 'success') {
      good += 1;
      bad = 0;
    } else {
      bad += 1;
      good = 0;
    }
    if (bad >= failureThreshold) target.tell('failure');
    if (good < successThreshold) continue;
    target.tell('success');
    if (kind === 'startup') return;
  }
}

export * from '../../../kubelet-restart/solution.ts';
