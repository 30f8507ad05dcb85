// Tracks the backoff in a class that is given one exit after another.

import type { Millis, v1 } from '#engine';
import type { Decision, Exit, PodNow } from '../../contract.ts';
import { named } from '../../given.ts';

class Patience {
  #ms = -1;

  after({ startedAt, finishedAt }: Exit): void {
    const isCalm = finishedAt - startedAt > 600_000;
    if (this.#ms < 0 || isCalm) this.#ms = 0;
    else if (this.#ms === 0) this.#ms = 10_000;
    else this.#ms = Math.min(this.#ms + this.#ms, 300_000);
  }

  get ms(): Millis {
    return Math.max(this.#ms, 0);
  }
}

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const patience = new Patience();
  for (const exit of exits) patience.after(exit);
  const last = exits.at(-1);
  if (last === undefined) return { do: 'start' };
  const wants = policy === 'Always'
    || (policy === 'OnFailure' && last.code > 0);
  if (!wants) return { do: 'leave' };
  const left = last.finishedAt + patience.ms - now;
  return left > 0 ? { do: 'wait', until: now + left } : { do: 'start' };
}

export function phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase {
  const count = { fresh: 0, going: 0, failed: 0 };
  for (const container of pod.spec.containers) {
    const one = named(now, container);
    if (one === undefined) count.fresh += 1;
    else if (one.state === 'created' && one.restartCount === 0) {
      count.fresh += 1;
    } else if (one.restart !== 'never') count.going += 1;
    else if (one.exitCode !== 0) count.failed += 1;
  }
  const hasFailedInit = (pod.spec.initContainers ?? []).some((init) => {
    const one = named(now, init);
    return one !== undefined && one.restart === 'never' && one.exitCode !== 0;
  });
  if (hasFailedInit) return 'Failed';
  if (count.fresh > 0) return 'Pending';
  if (count.going > 0) return 'Running';
  return count.failed > 0 ? 'Failed' : 'Succeeded';
}

// ---- stage one ----

export * from '../../../kubelet-start/solution.ts';
export { named } from '../../given.ts';
