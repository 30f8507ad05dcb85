// Never returns 'start' after an exit. It returns a wait, even if the time has
// already passed.

import type { Millis, v1 } from '#engine';
import type { Container, Decision, Exit, PodNow } from '../../contract.ts';
import { named } from '../../given.ts';

function waitBefore(exits: readonly Exit[]): number {
  const [last, ...earlier] = exits.toReversed();
  if (last === undefined || earlier.length === 0) return 0;
  if (last.finishedAt - last.startedAt > 600_000) return 0;
  const before = waitBefore(exits.slice(0, -1));
  return before === 0 ? 10_000 : Math.min(before * 2, 300_000);
}

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const last = exits.at(-1) ?? { code: 1, startedAt: now, finishedAt: now };
  switch (policy) {
    case 'Never': return { do: 'leave' };
    case 'OnFailure': return last.code === 0 ? { do: 'leave' }
      : { do: 'wait', until: last.finishedAt + waitBefore(exits) };
    default:
      return { do: 'wait', until: last.finishedAt + waitBefore(exits) };
  }
}

export function phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase {
  const over = (one?: Container): boolean => one?.restart === 'never';
  const bad = (one?: Container): boolean => over(one) && one!.exitCode !== 0;
  const all = (list: readonly v1.Container[] = []) =>
    list.map((each) => named(now, each));
  if (all(pod.spec.initContainers).some(bad)) return 'Failed';
  const apps = all(pod.spec.containers);
  const fresh = apps.filter((one) => one === undefined
    || (one.restartCount === 0 && one.state === 'created'));
  if (fresh.length > 0) return 'Pending';
  if (!apps.every(over)) return 'Running';
  return apps.some(bad) ? 'Failed' : 'Succeeded';
}

// ---- stage one ----

export * from '../../../kubelet-start/solution.ts';
export { named } from '../../given.ts';
