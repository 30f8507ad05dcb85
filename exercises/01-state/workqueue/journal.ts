// Evaluates simulation runs in which the ReplicaSet controller uses the
// learner's queue.

import { isActive, isOwnedBy, keyOf } from '#engine';
import type { appsv1, Key, Millis, v1 } from '#engine';
import { storedIn } from '#kit';
import type { Failure, RuleResults, Run } from '#kit';
import { VIOLATIONS } from './messages.ts';
import type { RuleId } from './messages.ts';

const EXPECTED: Readonly<Record<keyof typeof VIOLATIONS, string>> = {
  'no-wish-lost': 'a key from each get',
  'one-hand-per-key': 'each key in one hand until done',
  'repeats-merge': 'a key to come once for its adds',
  'comes-when-due': 'a key to wait for its time',
};

const FAILED = /: (\S+) requeued after error: /;
/** This many failed syncs of one key within a second prove that the queue is
 *  not backing off: correct delays would add up to more than 5 s. */
const RETRIES_MAX = 12;

export function evaluateRun(run: Run): RuleResults<RuleId> {
  const lines = run.of('says').filter(({ actor }) => actor === run.actor);
  const failures = new Map<RuleId, Failure>();
  for (const [name, words] of Object.entries(VIOLATIONS)) {
    const rule = name as keyof typeof VIOLATIONS;
    const line = lines.find(({ text }) => text.startsWith(words));
    if (line === undefined) continue;
    failures.set(rule, {
      expected: EXPECTED[rule], happened: line.text, at: line.at / 1000,
      look: 'what your queue gave the controller\'s workers', entries: [line],
    });
  }
  const rapid = rapidRetries(run);
  if (rapid !== undefined) failures.set('failures-slow-down', rapid);
  // Look for unconverged ReplicaSets only if nothing else failed, because an
  // earlier queue bug would leave them unconverged anyway.
  const [rule, undone] = failures.size > 0 ? [] : workUndone(run) ?? [];
  if (rule !== undefined) failures.set(rule, undone!);
  const hasWorked = storedIn(run, 'pods').some(({ by }) => by === run.actor);
  // A cluster run can only show that added keys reach a worker. The other
  // checks must be passed through the test cases.
  return { failures, proven: new Set(hasWorked ? ['no-wish-lost'] : []) };
}

function rapidRetries(run: Run): Failure | undefined {
  const times = new Map<Key, Millis[]>();
  for (const entry of run.entries) {
    const isOwn = entry.actor === run.actor;
    if (entry.kind === 'fault' || (isOwn && entry.kind === 'saw')) {
      times.clear();
    }
    const key = isOwn && entry.kind === 'says' && FAILED.exec(entry.text)?.[1];
    if (!key) continue;
    const at = entry.at / 1000;
    const recent = [...times.get(key) ?? [], at]
      .filter((each) => each > at - 1_000);
    times.set(key, recent);
    if (recent.length < RETRIES_MAX) continue;
    return {
      expected: `waits that double while the work on ${key} fails`,
      happened: `${RETRIES_MAX} tries within a second`, at, entries: [entry],
      look: 'the time that addRateLimited gives a key',
    };
  }
  return undefined;
}

/** Finds a ReplicaSet that has not converged by the end of the run. */
function workUndone(run: Run): [RuleId, Failure] | undefined {
  const at = run.endedAt;
  const pods = run.objectsAt<v1.Pod>('pods', at).filter(isActive);
  for (const set of run.objectsAt<appsv1.ReplicaSet>('replicasets.apps', at)) {
    const key = keyOf(set);
    const { replicas: wanted = 1 } = set.spec;
    const { replicas = 0, readyReplicas = 0, availableReplicas = 0 } =
      set.status ?? {};
    const count = pods.filter((pod) => isOwnedBy(pod, set)).length;
    if (count !== wanted || replicas !== wanted) {
      return [hasFailedLast(run, key) ? 'failures-slow-down' : 'no-wish-lost', {
        expected: `${wanted} Pods of ${key}, and a status that says so`,
        happened: `it has ${count}, and its status says ${replicas}`,
        look: `why no worker got ${key} once more`, at, entries: [],
      }];
    }
    if (availableReplicas === readyReplicas) continue;
    return ['comes-when-due', {
      expected: `${readyReplicas} Pods of ${key} available after their `
        + 'minReadySeconds',
      happened: `its status says ${availableReplicas}`,
      look: `what became of the addAfter for ${key}`, at, entries: [],
    }];
  }
  return undefined;
}

/** Whether a sync of the key failed after the last write to its ReplicaSet, so
 *  that only `addRateLimited` could bring the key back. */
function hasFailedLast(run: Run, key: Key): boolean {
  return run.entries.findLast((entry) => (entry.kind === 'stored'
    ? entry.resource === 'replicasets.apps' && entry.key === key
    : entry.kind === 'says' && FAILED.exec(entry.text)?.[1] === key))
    ?.kind === 'says';
}
