// The kubelet, stage two: restart containers that exit, and compute the Pod's
// phase. Stage one is below and needs no changes.
// Upstream: doBackOff in pkg/kubelet/kuberuntime, which stores the current
// backoff. Here you compute it from the list of runs.

import type { Millis, v1 } from '#engine';
import type { Container, Decision, Exit, PodNow } from './contract.ts';
import { named } from './given.ts';

// ---- stage two: restarts ----

const BASE_MS: Millis = 10_000;
const MOST_MS: Millis = 300_000;
const CALM_MS: Millis = 600_000;

export function afterExit(
  policy: v1.RestartPolicy,
  exits: readonly Exit[],
  now: Millis,
): Decision {
  const last = exits.at(-1);
  if (last === undefined) return { do: 'start' };
  const isOver = policy === 'Never'
    || (policy === 'OnFailure' && last.code === 0);
  if (isOver) return { do: 'leave' };
  const until = last.finishedAt + waitAfter(exits);
  return until <= now ? { do: 'start' } : { do: 'wait', until };
}

/** No delay after the first exit, then 10 s, doubling up to 300 s. */
function waitAfter(exits: readonly Exit[]): Millis {
  let waitMs: Millis | undefined;
  for (const { startedAt, finishedAt } of exits) {
    const isFirst = waitMs === undefined || finishedAt - startedAt > CALM_MS;
    waitMs = isFirst ? 0 : Math.min(Math.max(BASE_MS, 2 * waitMs!), MOST_MS);
  }
  return waitMs ?? 0;
}

export function phaseOf({ spec }: v1.Pod, now: PodNow): v1.PodPhase {
  const hasFailed = (one: Container | undefined): boolean =>
    one?.restart === 'never' && one.exitCode !== 0;
  const inits = (spec.initContainers ?? []).map((each) => named(now, each));
  if (inits.some(hasFailed)) return 'Failed';
  const apps = spec.containers.map((each) => named(now, each));
  const hasBegun = apps.every((app) => app !== undefined
    && (app.state !== 'created' || app.restartCount > 0));
  if (!hasBegun) return 'Pending';
  const isOver = apps.every((app) => app?.restart === 'never');
  if (!isOver) return 'Running';
  return apps.some(hasFailed) ? 'Failed' : 'Succeeded';
}

// ---- stage one ----

export * from '../kubelet-start/solution.ts';
export { named } from './given.ts';
