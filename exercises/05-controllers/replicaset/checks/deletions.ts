// Checks that the learner's controller deletes only surplus Pods, and picks the
// least valuable ones.

import { conditionOf, isFinished, isPodReady, isTerminating, keyOf, parseTime }
  from '#engine';
import type { Millis, v1 } from '#engine';
import { fail, pass, requestsIn } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { activeIn, deletedIn, podsText, REACTION_MS, recentAt, snapshotAt }
  from '../journal.ts';
import type { Change, Snapshot } from '../journal.ts';

export const removesTheLeast: Check = {
  id: 'removes-the-least',
  sentence: 'A Pod is deleted only where there are too many, and the one that '
    + 'is missed least.',
  run(run) {
    const deleted = deletedIn(run);
    for (const change of deleted) {
      const failure = forced(run, change) ?? finished(change)
        ?? tooFew(change) ?? preferred(change);
      if (failure !== undefined) return fail(failure);
    }
    return pass(deleted.length > 0);
  },
};

/** Reports a forced deletion, which removes the Pod object while its containers
 *  may still be running. */
function forced(run: Run, { entry, at, pod }: Change): Failure | undefined {
  const isForced = requestsIn(run).some(({ key, request, ...sent }) =>
    key === keyOf(pod) && request.verb === 'delete' && sent.at >= entry.at
    && sent.sentAt <= entry.at && request.options?.gracePeriodSeconds === 0);
  return !isForced ? undefined : {
    expected: `${keyOf(pod)} to end in its own time`,
    happened: 'a delete with gracePeriodSeconds 0', at,
    look: 'the options of your delete', entries: [entry],
  };
}

/** Reports the deletion of a finished Pod, which does not lower the replica
 *  count. */
function finished({ entry, at, pod, history }: Change): Failure | undefined {
  const isOver = recentAt(history, at).every(({ own }) =>
    own.some((same) =>
      same.metadata.uid === pod.metadata.uid && isFinished(same)));
  return !isOver ? undefined : {
    expected: `${keyOf(pod)} to stay: it is finished, and does not count`,
    happened: 'deleted', at, look: 'among which Pods you choose',
    entries: [entry],
  };
}

/** Reports the deletion of a Pod that was not surplus. This also applies while
 *  the ReplicaSet is terminating, because the client that deletes the
 *  ReplicaSet decides whether its Pods are deleted too. */
function tooFew({ entry, at, pod, history }: Change): Failure | undefined {
  const all = recentAt(history, at);
  const askedIn = ({ set }: Snapshot): number => set.spec.replicas ?? 1;
  const isSurplus = all.some((snapshot) =>
    activeIn(snapshot).length > askedIn(snapshot));
  const now = activeIn(all.at(-1)!).length;
  const wanted = Math.min(...all.map(askedIn));
  const isGoing = isTerminating(all.at(-1)!.set);
  // Accept the deletion of a surplus Pod. For a terminating ReplicaSet, ignore
  // the current count, because the garbage collector may be deleting Pods too.
  if (isSurplus && (isGoing || now > wanted)) return undefined;
  return {
    expected: isGoing ? `${keyOf(pod)} left to whoever deletes ${history.key}`
      : `${keyOf(pod)} to stay; ${history.key} asks for ${
        podsText(wanted)} and has ${now}`,
    happened: 'deleted', at,
    look: isGoing ? 'what you do for a set that is being deleted'
      : 'how many you delete, and of which Pods',
    entries: [entry],
  };
}

/** Finds a Pod that should have been deleted instead of this one. */
function preferred({ entry, at, pod, history }: Change): Failure | undefined {
  const snapshots = recentAt(history, at);
  const after = snapshotAt(history, at + REACTION_MS)!;
  for (const other of activeIn(after)) {
    const whys = snapshots.map((snapshot) =>
      whyFirst(other, pod, snapshot, after));
    const why = whys.at(-1);
    if (why === undefined || whys.includes(undefined)) continue;
    return {
      expected: `${keyOf(other)} deleted: it ${why}`,
      happened: `${keyOf(pod)} deleted, and ${keyOf(other)} stays`,
      at, look: 'the order in which you let them go', entries: [entry],
    };
  }
  return undefined;
}

/** Returns the reason to delete `one` before `other`, or undefined if there is
 *  none. */
function whyFirst(
  one: v1.Pod, other: v1.Pod, snapshot: Snapshot, after: Snapshot,
): string | undefined {
  const active = activeIn(snapshot);
  const [a, b] = [one, other].map(({ metadata: { uid } }) =>
    active.find((pod) => pod.metadata.uid === uid));
  if (a === undefined || b === undefined) return undefined;
  const ranks = [
    ['has no node', (pod: v1.Pod) => pod.spec.nodeName === undefined],
    ['does not run yet', (pod: v1.Pod) => pod.status.phase !== 'Running'],
    ['is not ready', (pod: v1.Pod) => !isPodReady(pod)],
  ] as const;
  for (const [why, isSo] of ranks) {
    if (isSo(a) !== isSo(b)) return isSo(a) ? why : undefined;
  }
  // Pods on the more crowded node should be deleted first. A controller may or
  // may not recount the Pods per node after each deletion, so accept both.
  const left = onNodeOf(a, activeIn(after));
  const there = onNodeOf(b, active);
  if (left > there) return 'has more of the set\'s Pods beside it on its node';
  if (onNodeOf(a, active) !== there) return undefined;
  return isMuchYounger(a, b, snapshot.date) ? 'is the youngest' : undefined;
}

function onNodeOf({ spec }: v1.Pod, pods: readonly v1.Pod[]): number {
  return pods.filter((pod) => pod.spec.nodeName === spec.nodeName).length;
}

/** Whether `a` is at most half as old as `b`. Upstream treats closer ages as
 *  equal, and may measure age from when the Pod became ready. `now` is the API
 *  server's wall-clock time. */
function isMuchYounger(a: v1.Pod, b: v1.Pod, now: Millis): boolean {
  const agesOf = (pod: v1.Pod): readonly Millis[] => {
    const { lastTransitionTime: ready } = conditionOf(pod, 'Ready') ?? {};
    const { creationTimestamp: made } = pod.metadata;
    return [made, ready ?? made].map((time) => now - parseTime(time));
  };
  const older = agesOf(b);
  return agesOf(a).every((age, i) => 2 * (age + 1_000) <= older[i]!);
}
