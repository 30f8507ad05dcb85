// Checks for the ReplicaSet controller: how many Pods each ReplicaSet has over
// time, which Pods are deleted, who owns them, and what the status reports.

import {
  controllerOf, isActive, isFinished, isPodReady, isTerminating, keyOf, matches,
} from '#engine';
import type { appsv1, Millis, v1 } from '#engine';
import { fail, pass, seconds, storedIn } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { removesTheLeast } from './checks/deletions.ts';
import { FAILURE } from './contract.ts';
import {
  activeIn, CACHE_LAG_MS, createdIn, historiesIn, overdueIn, podsText,
  REACTION_MS, recentAt, refusalsIn, snapshotAt, wantedIn,
} from './journal.ts';
import type { Change, History, Snapshot } from './journal.ts';

/** How long a ReplicaSet may take to reach its replica count after a change. */
const CONVERGE_MS: Millis = 5_000;
/** The limit on refused creates. With exponential backoff from 5 ms, a
 *  controller is refused only about 12 times while a scenario rejects all
 *  creates. */
const REFUSALS_MAX = 30;

const reachesN: Check = {
  id: 'reaches-n',
  sentence: 'Five seconds after a change a set has as many Pods as it asks '
    + 'for.',
  run(run) {
    const late = overdueIn(run, CONVERGE_MS, (snapshot) => {
      const { length } = activeIn(snapshot);
      const wanted = wantedIn(snapshot);
      // Whether a shortage of Pods may come from miscounting inactive Pods or
      // another controller's Pods. Other checks report those mistakes.
      const isOther = length < wanted
        && (!snapshot.own.every(isActive) || snapshot.others.length > 0);
      return length === wanted || isOther ? undefined : wanted;
    });
    if (late === undefined) {
      return pass(historiesIn(run).some(({ snapshots }) =>
        snapshots.some((snapshot) => activeIn(snapshot).length > 0)));
    }
    const { history, what: wanted, due } = late;
    const { length } = activeIn(snapshotAt(history, due)!);
    return fail({
      expected: `${history.key} with ${podsText(wanted)} by ${seconds(due)}`,
      happened: `it has ${length}`,
      at: due,
      look: length < wanted ? 'what your function does where Pods are missing'
        : 'what your function does where there are too many',
      about: [history.key],
    });
  },
};

const neverOvershoots: Check = {
  id: 'never-overshoots',
  sentence: 'No Pod is made for a set that has as many as it asks for.',
  run(run) {
    const created = createdIn(run);
    for (const { entry, at, history } of created) {
      const before = recentAt(history, at);
      const most = Math.max(...before.map(wantedIn));
      const there = activeIn(snapshotAt(history, at)!);
      // Count the ReplicaSet's Pods, except those whose labels only just
      // started to match again, which the controller could not have seen yet.
      const { length } = there.filter((pod) => before.every((snapshot) =>
        !isIn(snapshot.own, pod) || isIn(activeIn(snapshot), pod)));
      if (length <= most) continue;
      return fail({
        expected: most === 0
          ? `no Pod for ${history.key}, which is being deleted`
          : `at most ${podsText(most)} of ${history.key}`,
        happened: `${length}${cacheAge(run, history, at)}`,
        at, look: lookFor(created, at, history), entries: [entry],
      });
    }
    return pass(created.length > 0);
  },
};

function isIn(pods: readonly v1.Pod[], { metadata: { uid } }: v1.Pod): boolean {
  return pods.some((pod) => pod.metadata.uid === uid);
}

/** For a failure message, describes how stale the controller's cache was: the
 *  age of the oldest Pod that it created but has not seen yet. Returns '' if
 *  there is none. */
function cacheAge(run: Run, history: History, at: Millis): string {
  const unseen = createdIn(run).find((made) => made.history === history
    && made.at < at && !run.of('saw').some((saw) =>
    saw.actor === run.actor && saw.at / 1000 <= at
      && saw.resource === 'pods' && saw.key === keyOf(made.pod)));
  return unseen === undefined ? ''
    : `; your cache was ${seconds(at - unseen.at)} old`;
}

function lookFor(
  created: readonly Change[], at: Millis, history: History,
): string {
  const first = created.find((made) =>
    made.history === history && made.at >= at - CACHE_LAG_MS)!;
  return first.at === at ? 'what your function counts'
    : `your creates at ${seconds(first.at)} and ${seconds(at)}`;
}

const countsActivePods: Check = {
  id: 'counts-the-living',
  sentence: 'A Pod that is leaving, or finished, is replaced at once.',
  run(run) {
    const late = overdueIn(run, REACTION_MS, (snapshot) => {
      const over = snapshot.own.find((pod) => !isActive(pod));
      return over !== undefined
        && activeIn(snapshot).length < wantedIn(snapshot)
        ? keyOf(over) : undefined;
    });
    if (late === undefined) {
      return pass(historiesIn(run).some(({ snapshots }) =>
        snapshots.some((snapshot) =>
          snapshot.own.some((pod) => !isActive(pod)))));
    }
    const { history, what: key, from, due } = late;
    const pod = run.objectAt<v1.Pod>('pods', key, due);
    const isLeaving = pod !== undefined && isTerminating(pod);
    return fail({
      expected: `another Pod for ${key} by ${seconds(due)}`,
      happened: `${isLeaving ? 'it is leaving' : 'it is finished'} since ${
        seconds(from)}, and nobody is in its place`,
      at: due, look: 'which Pods you count, and what you wait for',
      about: [history.key],
    });
  },
};

const claimsFairly: Check = {
  id: 'claims-fairly',
  sentence: 'A set adopts Pods that match and are nobody\'s, lets go of those '
    + 'that no longer match, and leaves all others alone.',
  run(run) {
    const failure = foreignWrite(run) ?? unclaimed(run) ?? miscounted(run);
    return failure === undefined
      ? pass(historiesIn(run).some(({ snapshots }) =>
        snapshots.some(({ orphans }) => orphans.length > 0)))
      : fail(failure);
  },
};

/** Finds a write to a Pod that the ReplicaSet neither owns nor may adopt, or
 *  the deletion of a Pod that it should have released. */
function foreignWrite(run: Run): Failure | undefined {
  for (const entry of storedIn(run, 'pods')) {
    const { by, key, after } = entry;
    const before = entry.before as v1.Pod | undefined;
    if (by !== run.actor || before === undefined) continue;
    const at = entry.at / 1000;
    const uid = controllerOf(before)?.uid;
    const histories = historiesIn(run).filter((history) =>
      recentAt(history, at).some(({ own, orphans, set }) =>
        set.metadata.uid === uid || [...own, ...orphans].some((pod) =>
          pod.metadata.uid === before.metadata.uid)));
    const isReleased = after !== undefined && !isTerminating(after);
    const isMisfit = histories.length > 0 && !isReleased
      && !histories.some((history) =>
        recentAt(history, at + 1).some(({ set }) =>
          matches(set.spec.selector, before)));
    if (histories.length > 0 && !isMisfit) continue;
    return {
      expected: isMisfit ? `${key} let go: it no longer matches`
        : `${key} left alone${isFinished(before) ? ': it is finished' : ''}`,
      happened: isReleased ? 'changed' : 'deleted', at,
      look: 'whose Pod it is', entries: [entry],
    };
  }
  return undefined;
}

function unclaimed(run: Run): Failure | undefined {
  const late = overdueIn(run, REACTION_MS, ({ set, own, orphans }) => {
    if (orphans[0] !== undefined) return `adopt ${keyOf(orphans[0])}`;
    const misfit = own.find((pod) =>
      isActive(pod) && !matches(set.spec.selector, pod));
    return misfit && `release ${keyOf(misfit)}`;
  });
  if (late === undefined) return undefined;
  const { history, what, from, due } = late;
  const [verb, key = ''] = what.split(' ');
  return {
    expected: verb === 'adopt' ? `${key} adopted by ${history.key}`
      : `${key} without an owner: ${history.key} no longer selects it`,
    happened: verb === 'adopt' ? `nobody's since ${seconds(from)}`
      : `still owned, ${seconds(due - from)} later`,
    at: due, look: 'what the selector says, and what the owner reference',
    about: [history.key, key],
  };
}

/** Finds a ReplicaSet that stays short of Pods while its selector also matches
 *  another controller's Pods. */
function miscounted(run: Run): Failure | undefined {
  const late = overdueIn(run, CONVERGE_MS, (snapshot) => {
    const isOther = snapshot.others.length > 0 && snapshot.own.every(isActive);
    return isOther && activeIn(snapshot).length < wantedIn(snapshot)
      ? wantedIn(snapshot) : undefined;
  });
  if (late === undefined) return undefined;
  const { history, what: wanted, due } = late;
  const { others, ...snapshot } = snapshotAt(history, due)!;
  return {
    expected: `${history.key} with ${podsText(wanted)} of its own by ${
      seconds(due)}`,
    happened: `it has ${activeIn({ ...snapshot, others }).length}; ${
      keyOf(others[0]!)} matches, too, and is another's`,
    at: due, look: 'whose Pods you count', about: [history.key],
  };
}

const reportsStatus: Check = {
  id: 'echoes',
  sentence: 'A set says how many Pods it has and what keeps it from more, and '
    + 'is not refused the same again and again.',
  run(run) {
    const refusals = refusalsIn(run);
    const tooMany = refusals[REFUSALS_MAX];
    if (tooMany !== undefined) {
      return fail({
        expected: `at most ${REFUSALS_MAX} creates that are refused`,
        happened: `${refusals.length} since ${seconds(refusals[0]!.at / 1000)}`,
        at: tooMany.at / 1000, look: 'what you send after the first refusal',
        entries: [tooMany],
      });
    }
    const late = overdueIn(run, REACTION_MS, (snapshot) =>
      wrongStatusIn(snapshot, refusals.map(({ at }) => at / 1000)), false);
    if (late === undefined) return pass(historiesIn(run).length > 0);
    const { history, what, due } = late;
    const [expected, happened] = what.split(' | ');
    return fail({
      expected: `${expected} in the status of ${history.key}`,
      happened: happened!, at: due, look: 'what you write, and when',
      about: [history.key],
    });
  },
};

function wrongStatusIn(
  snapshot: Snapshot, refusedAt: readonly Millis[],
): string | undefined {
  const { set } = snapshot;
  const active = activeIn(snapshot);
  const ready = active.filter(isPodReady).length;
  const status: Partial<appsv1.ReplicaSetStatus> = set.status;
  const fields = [
    ['replicas', active.length], ['readyReplicas', ready],
    ['availableReplicas', ready],
    ['observedGeneration', set.metadata.generation],
  ] as const;
  for (const [name, value] of fields) {
    const said = status[name] ?? 0;
    if (said !== value) return `${name} ${value} | ${said}`;
  }
  const condition = status.conditions?.find(({ type, status: is }) =>
    type === FAILURE.type && is === 'True');
  const isSaid = condition !== undefined;
  const isShort = active.length < wantedIn(snapshot);
  const isRefused = isShort && refusedAt.some((at) => at <= snapshot.at);
  if (isSaid && isRefused && !condition.message) {
    return `a message in the condition ${FAILURE.type} | none`;
  }
  if (isSaid === isRefused) return undefined;
  return isRefused ? `the condition ${FAILURE.type} | none`
    : `no condition ${FAILURE.type} | it says that Pods are refused`;
}

export const checks: readonly Check[] = [
  reachesN, neverOvershoots, countsActivePods, claimsFairly, removesTheLeast,
  reportsStatus,
];
