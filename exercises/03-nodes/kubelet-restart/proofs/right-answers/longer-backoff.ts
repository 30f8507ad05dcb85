// Waits 10% longer than the nominal backoff.

import type { Millis, v1 } from '#engine';
import type { Container, Decision, Exit, PodNow } from '../../contract.ts';
import { named } from '../../given.ts';

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const last = exits.at(-1);
  const again = { Always: true, Never: false, OnFailure: last?.code !== 0 };
  if (!again[policy]) return { do: 'leave' };
  const since = exits.findLastIndex((run) =>
    run.finishedAt - run.startedAt > 600_000);
  const row = exits.slice(Math.max(since, 0));
  const wait = row.slice(1).reduce((ms) =>
    (ms === 0 ? 10_000 : Math.min(ms * 2, 300_000)), 0);
  const until = (last?.finishedAt ?? now) + wait * 1.1;
  return until <= now ? { do: 'start' } : { do: 'wait', until };
}

type Fate = 'new' | 'alive' | 'done' | 'failed';

function fateOf(one: Container | undefined): Fate {
  if (one === undefined) return 'new';
  if (one.state === 'created' && one.restartCount === 0) return 'new';
  if (one.restart !== 'never') return 'alive';
  return one.exitCode === 0 ? 'done' : 'failed';
}

export function phaseOf({ spec }: v1.Pod, now: PodNow): v1.PodPhase {
  const inits = (spec.initContainers ?? []).map((c) => fateOf(named(now, c)));
  const apps = spec.containers.map((c) => fateOf(named(now, c)));
  if (inits.includes('failed')) return 'Failed';
  if (apps.includes('new')) return 'Pending';
  if (apps.includes('alive')) return 'Running';
  return apps.includes('failed') ? 'Failed' : 'Succeeded';
}

// ---- stage one ----

export * from '../../../kubelet-start/solution.ts';
export { named } from '../../given.ts';
