// The kubelet, stage two: what has ended may run again, and the Pod says what
// phase it is in. The stage before stands below, and stays as it is.
// Real thing: doBackOff in pkg/kubelet/kuberuntime, which remembers how far it
// has got; here the list of runs says it.

import type { Millis, v1 } from '#engine';
import type { Decision, Exit, PodNow } from './contract.ts';
import { named } from './given.ts';

// ---- stage two: restarts ----

export function afterExit(
  policy: v1.RestartPolicy,
  exits: readonly Exit[],
  now: Millis,
): Decision {
  // TODO 1: does the policy want another run after the last one?
  // TODO 2: the first restart comes at once, each later one twice as late.
  // TODO 3: a long calm run makes up for all that was before.
  void policy;
  const until = (exits.at(-1)?.finishedAt ?? 0) + 10_000;
  return until <= now ? { do: 'start' } : { do: 'wait', until };
}

export function phaseOf({ spec }: v1.Pod, now: PodNow): v1.PodPhase {
  const apps = spec.containers.map((each) => named(now, each));
  // TODO 4: it may have begun before, and it may be over.
  const hasBegun = apps.every((app) =>
    app !== undefined && app.state !== 'created');
  return hasBegun ? 'Running' : 'Pending';
}

// ---- stage one ----

export * from '../kubelet-start/solution.ts';
export { named } from './given.ts';
