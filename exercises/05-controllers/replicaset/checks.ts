// Checks for the ReplicaSet controller: how many Pods each ReplicaSet has over
// time, which Pods are deleted, who owns them, and what the status reports.

import {
  controllerOf, isActive, isPodReady, isTerminating, keyOf, matches,
} from '#engine';
import type { appsv1, Millis, v1 } from '#engine';
import { fail, pass, seconds, storedIn } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { removesTheLeast } from './checks/deletions.ts';
import {
  falseFailure, misfitDeleted, notYours, whyShort, whySurplus, whyUnwritten,
} from './checks/causes.ts';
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
  sentence: 'A ReplicaSet has the desired number of Pods within five seconds '
    + 'of a change.',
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
      expected: `ReplicaSet ${history.key} to have ${podsText(wanted)} by ${
        seconds(due)}`,
      happened: `it has ${length === 0 ? 'no active Pods'
        : podsText(length, 'active')}`,
      at: due,
      look: length < wanted ? whyShort(run, late) : whySurplus(run, late),
      about: [history.key],
    });
  },
};

const neverOvershoots: Check = {
  id: 'never-overshoots',
  sentence: 'No Pod is created for a ReplicaSet that already has enough.',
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
      const isDeleted = isTerminating(before.at(-1)!.set);
      return fail({
        expected: isDeleted
          ? `no new Pods for ReplicaSet ${history.key}, which is being deleted`
          : `ReplicaSet ${history.key} to have at most ${podsText(most)}`,
        happened: isDeleted ? 'your code created one'
          : `your create brought it to ${length}${cacheAge(run, history, at)}`,
        look: isDeleted ? 'whether you skip a ReplicaSet that is terminating'
          : lookFor(created, at, history),
        at, entries: [entry],
      });
    }
    return pass(created.length > 0);
  },
};

function isIn(pods: readonly v1.Pod[], { metadata: { uid } }: v1.Pod): boolean {
  return pods.some((pod) => pod.metadata.uid === uid);
}

/** For a failure message, describes the oldest Pod that the controller created
 *  but has not seen yet. Returns '' if there is none. */
function cacheAge(run: Run, history: History, at: Millis): string {
  const unseen = createdIn(run).find((made) => made.history === history
    && made.at < at && !run.of('saw').some((saw) =>
    saw.actor === run.actor && saw.at / 1000 <= at
      && saw.resource === 'pods' && saw.key === keyOf(made.pod)));
  return unseen === undefined ? ''
    : `, while the Pod that you created at ${seconds(unseen.at)} was not yet `
      + 'in your cache';
}

function lookFor(
  created: readonly Change[], at: Millis, history: History,
): string {
  const first = created.find((made) =>
    made.history === history && made.at >= at - CACHE_LAG_MS)!;
  const { own } = snapshotAt(history, at)!;
  const hasAdopted = recentAt(history, at).some(({ orphans }) =>
    orphans.some((pod) => isIn(own, pod)));
  if (first.at === at && hasAdopted) {
    return 'how you count the Pods, including those that you have just adopted';
  }
  return first.at === at ? 'how you count the Pods, and how many you create'
    : 'whether you count the Pods that you have just created, which the cache '
      + 'may not show yet';
}

/** The key of the Pod that stopped being active at exactly this time. */
function deactivatedAt(history: History, at: Millis): string | undefined {
  const before = recentAt(history, at).at(-1);
  const pod = before && snapshotAt(history, at)!.own.find((each) =>
    !isActive(each) && isIn(activeIn(before), each));
  return pod && keyOf(pod);
}

const countsActivePods: Check = {
  id: 'counts-the-living',
  sentence: 'A terminating or finished Pod is replaced within two seconds.',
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
    const { history, what, from, due } = late;
    const key = deactivatedAt(history, from) ?? what;
    const pod = run.objectAt<v1.Pod>('pods', key, due);
    const isLeaving = pod !== undefined && isTerminating(pod);
    return fail({
      expected: `a replacement for Pod ${key} by ${seconds(due)}`,
      happened: `the Pod has been ${isLeaving ? 'terminating' : 'finished'
      } since ${seconds(from)}, and your code has not replaced it`,
      at: due,
      look: 'whether you count only active Pods, and whether an expectation '
        + 'that never clears is blocking the create',
      about: [history.key],
    });
  },
};

const claimsFairly: Check = {
  id: 'claims-fairly',
  sentence: 'A ReplicaSet adopts matching Pods that have no controller, '
    + 'releases those that stop matching, and leaves all others alone.',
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
    const { by, after } = entry;
    const before = entry.before as v1.Pod | undefined;
    if (by !== run.actor || before === undefined) continue;
    const at = entry.at / 1000;
    const uid = controllerOf(before)?.uid;
    const histories = historiesIn(run).filter((history) =>
      recentAt(history, at).some(({ own, orphans, set }) =>
        set.metadata.uid === uid || [...own, ...orphans].some((pod) =>
          pod.metadata.uid === before.metadata.uid)));
    const isReleased = after !== undefined
      && (isTerminating(before) || !isTerminating(after));
    const isMisfit = histories.length > 0 && !isReleased
      && !histories.some((history) =>
        recentAt(history, at + 1).some(({ set }) =>
          matches(set.spec.selector, before)));
    if (histories.length > 0 && !isMisfit) continue;
    return {
      ...isMisfit ? misfitDeleted(before)
        : notYours(before, isReleased ? after as v1.Pod : undefined),
      at, entries: [entry],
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
    expected: verb === 'adopt' ? `ReplicaSet ${history.key} to adopt Pod ${key}`
      : `ReplicaSet ${history.key} to release Pod ${key}`,
    happened: verb === 'adopt'
      ? `the Pod has matched the selector since ${seconds(from)}, and still `
        + 'has no controller'
      : `the Pod stopped matching the selector at ${seconds(from)}, and the `
        + 'ReplicaSet still owns it',
    at: due,
    look: whyUnwritten(run, key, late) ?? (verb === 'adopt'
      ? 'whether you adopt every active Pod that matches spec.selector and has '
        + 'no controller'
      : 'whether you check your own Pods against spec.selector on every sync'),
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
    expected: `ReplicaSet ${history.key} to have ${podsText(wanted)} of its `
      + `own by ${seconds(due)}`,
    happened: `it has ${activeIn({ ...snapshot, others }).length}. Pod ${
      keyOf(others[0]!)} matches its selector, but has another controller`,
    look: 'whether you count only the Pods that this ReplicaSet owns',
    at: due, about: [history.key],
  };
}

const reportsStatus: Check = {
  id: 'echoes',
  sentence: 'The status reports the Pod counts and any failed create, and '
    + 'few creates are rejected.',
  run(run) {
    const refusals = refusalsIn(run);
    const tooMany = refusals[REFUSALS_MAX];
    if (tooMany !== undefined) {
      return fail({
        expected: `at most ${REFUSALS_MAX} rejected creates`,
        happened: `the API server rejected ${refusals.length} of your creates, `
          + `starting at ${seconds(refusals[0]!.at / 1000)}`,
        look: 'whether you start with one create, stop at the first error, and '
          + 'throw it so that the retries back off',
        at: tooMany.at / 1000, entries: [tooMany],
      });
    }
    const untrue = falseFailure(run);
    if (untrue !== undefined) return fail(untrue);
    const late = overdueIn(run, REACTION_MS, (snapshot) =>
      wrongStatusIn(snapshot, refusals.map(({ at }) => at / 1000)), false);
    if (late === undefined) return pass(historiesIn(run).length > 0);
    const { history, what, due } = late;
    const [expected, happened, look] = what.split(' | ');
    return fail({
      expected: `the status of ReplicaSet ${history.key} to have ${expected}`,
      happened: happened!, at: due,
      look: whyUnwritten(run, history.key, late) ?? look!,
      about: [history.key],
    });
  },
};

/** Returns 'expected | happened | look', as one string that stays the same for
 *  as long as the problem does. */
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
    if (said === value) continue;
    return `${name}: ${value} | it has ${name}: ${said} | how you compute ${
      name}, and whether you write the status whenever it changes`;
  }
  const condition = status.conditions?.find(({ type, status: is }) =>
    type === FAILURE.type && is === 'True');
  const isSaid = condition !== undefined;
  const isShort = active.length < wantedIn(snapshot);
  const isRefused = isShort && refusedAt.some((at) => at <= snapshot.at);
  if (isSaid && isRefused && !condition.message) {
    return `a message in its ${FAILURE.type} condition | the condition has `
      + 'no message | whether you copy the error\'s message into the condition';
  }
  if (isSaid === isRefused) return undefined;
  return isRefused ? `a ${FAILURE.type} condition | it has none, although a `
    + 'create was rejected | whether you write the condition before you throw'
    : `no ${FAILURE.type} condition | it has one, although no creates are `
      + 'being rejected | whether a sync without errors removes the condition';
}

export const checks: readonly Check[] = [
  reachesN, neverOvershoots, countsActivePods, claimsFairly, removesTheLeast,
  reportsStatus,
];
