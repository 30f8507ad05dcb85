// Reports a result only when it changes, and returns after reporting a liveness
// or startup failure.

import type { ComponentContext, v1 } from '#engine';
import type { ProbeKind, ProbeResult, Target } from '../../contract.ts';

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  const { initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  let counts: ProbeResult = kind === 'readiness' ? 'failure' : 'success';
  let against = 0;
  await clock.sleep(initialDelaySeconds * 1_000);
  for (; !target.isOver; await clock.sleep(periodSeconds * 1_000)) {
    const mayAsk = kind === 'startup' || target.hasStarted;
    if (!mayAsk) continue;
    const result = await target.ask();
    if (kind === 'startup' && result === 'success') {
      target.tell(result);
      return;
    }
    against = result === counts ? 0 : against + 1;
    const enough = result === 'success'
      ? probe.successThreshold ?? 1 : probe.failureThreshold ?? 3;
    if (against < enough || result === counts) continue;
    target.tell(result);
    if (kind !== 'readiness') return;
    counts = result;
    against = 0;
  }
}

export * from '../../../kubelet-restart/solution.ts';
