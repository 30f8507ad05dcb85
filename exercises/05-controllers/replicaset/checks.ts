// Checks of the ReplicaSet controller: how many Pods a set has at any time,
// which of them went, whose they are, and what the set says of them.

import {
  controllerOf, isActive, isFinished, isPodReady, isTerminating, keyOf, matches,
} from '#engine';
import type { appsv1, Millis, v1 } from '#engine';
import { fail, pass, seconds, storedIn } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { removesTheLeast } from './checks/deletions.ts';
import { FAILURE } from './contract.ts';
import {
  activeIn, AT_ONCE_MS, coursesIn, createdIn, lastingIn, lately, momentAt,
  NEWS_MS, podsText, refusalsIn, wantedIn,
} from './journal.ts';
import type { Change, Course, Moment } from './journal.ts';

/** Time from a change to the number that is asked for. */
const PATIENCE_MS: Millis = 5_000;
/** Doubling the time between two tries, from 5 ms on, means about 12 refusals
 *  in the time in which a scenario refuses all. */
const REFUSALS_MAX = 30;

const reachesN: Check = {
  id: 'reaches-n',
  sentence: 'Five seconds after a change a set has as many Pods as it asks '
    + 'for.',
  run(run) {
    const late = lastingIn(run, PATIENCE_MS, (moment) => {
      const { length } = activeIn(moment);
      const wanted = wantedIn(moment);
      // Pods that are over, or another's, are the matter of other checks.
      const isOther = length < wanted
        && (!moment.own.every(isActive) || moment.others.length > 0);
      return length === wanted || isOther ? undefined : wanted;
    });
    if (late === undefined) {
      return pass(coursesIn(run).some(({ moments }) =>
        moments.some((moment) => activeIn(moment).length > 0)));
    }
    const { course, what: wanted, due } = late;
    const { length } = activeIn(momentAt(course, due)!);
    return fail({
      expected: `${course.key} with ${podsText(wanted)} by ${seconds(due)}`,
      happened: `it has ${length}`,
      at: due,
      look: length < wanted ? 'what your function does where Pods are missing'
        : 'what your function does where there are too many',
      about: [course.key],
    });
  },
};

const neverOvershoots: Check = {
  id: 'never-overshoots',
  sentence: 'No Pod is made for a set that has as many as it asks for.',
  run(run) {
    const created = createdIn(run);
    for (const { entry, at, course } of created) {
      const before = lately(course, at);
      const most = Math.max(...before.map(wantedIn));
      const there = activeIn(momentAt(course, at)!);
      // Labels that match again could not be foreseen.
      const { length } = there.filter((pod) => before.every((moment) =>
        !isIn(moment.own, pod) || isIn(activeIn(moment), pod)));
      if (length <= most) continue;
      return fail({
        expected: most === 0
          ? `no Pod for ${course.key}, which is being deleted`
          : `at most ${podsText(most)} of ${course.key}`,
        happened: `${length}${cacheAge(run, course, at)}`,
        at, look: lookFor(created, at, course), entries: [entry],
      });
    }
    return pass(created.length > 0);
  },
};

function isIn(pods: readonly v1.Pod[], { metadata: { uid } }: v1.Pod): boolean {
  return pods.some((pod) => pod.metadata.uid === uid);
}

/** Says how long ago the oldest Pod was made that the learner's cache lacks. */
function cacheAge(run: Run, course: Course, at: Millis): string {
  const unseen = createdIn(run).find((made) => made.course === course
    && made.at < at && !run.of('saw').some((saw) =>
    saw.actor === run.actor && saw.at / 1000 <= at
      && saw.resource === 'pods' && saw.key === keyOf(made.pod)));
  return unseen === undefined ? ''
    : `; your cache was ${seconds(at - unseen.at)} old`;
}

function lookFor(
  created: readonly Change[], at: Millis, course: Course,
): string {
  const first = created.find((made) =>
    made.course === course && made.at >= at - NEWS_MS)!;
  return first.at === at ? 'what your function counts'
    : `your creates at ${seconds(first.at)} and ${seconds(at)}`;
}

const countsTheLiving: Check = {
  id: 'counts-the-living',
  sentence: 'A Pod that is leaving, or finished, is replaced at once.',
  run(run) {
    const late = lastingIn(run, AT_ONCE_MS, (moment) => {
      const over = moment.own.find((pod) => !isActive(pod));
      return over !== undefined && activeIn(moment).length < wantedIn(moment)
        ? keyOf(over) : undefined;
    });
    if (late === undefined) {
      return pass(coursesIn(run).some(({ moments }) =>
        moments.some((moment) => moment.own.some((pod) => !isActive(pod)))));
    }
    const { course, what: key, from, due } = late;
    const pod = run.objectAt<v1.Pod>('pods', key, due);
    const isLeaving = pod !== undefined && isTerminating(pod);
    return fail({
      expected: `another Pod for ${key} by ${seconds(due)}`,
      happened: `${isLeaving ? 'it is leaving' : 'it is finished'} since ${
        seconds(from)}, and nobody is in its place`,
      at: due, look: 'which Pods you count, and what you wait for',
      about: [course.key],
    });
  },
};

const claimsFairly: Check = {
  id: 'claims-fairly',
  sentence: 'A set adopts Pods that match and are nobody\'s, lets go of those '
    + 'that no longer match, and leaves all others alone.',
  run(run) {
    const failure = meddled(run) ?? unclaimed(run) ?? miscounted(run);
    return failure === undefined
      ? pass(coursesIn(run).some(({ moments }) =>
        moments.some(({ strays }) => strays.length > 0)))
      : fail(failure);
  },
};

/** Finds a write to a Pod that is not the set's own to write to. */
function meddled(run: Run): Failure | undefined {
  for (const entry of storedIn(run, 'pods')) {
    const { by, key, after } = entry;
    const before = entry.before as v1.Pod | undefined;
    if (by !== run.actor || before === undefined) continue;
    const at = entry.at / 1000;
    const uid = controllerOf(before)?.uid;
    const courses = coursesIn(run).filter((course) =>
      lately(course, at).some(({ own, strays, set }) =>
        set.metadata.uid === uid || [...own, ...strays].some((pod) =>
          pod.metadata.uid === before.metadata.uid)));
    const isLetGo = after !== undefined && !isTerminating(after);
    const isMisfit = courses.length > 0 && !isLetGo
      && !courses.some((course) => lately(course, at + 1).some(({ set }) =>
        matches(set.spec.selector, before)));
    if (courses.length > 0 && !isMisfit) continue;
    return {
      expected: isMisfit ? `${key} let go: it no longer matches`
        : `${key} left alone${isFinished(before) ? ': it is finished' : ''}`,
      happened: isLetGo ? 'changed' : 'deleted', at,
      look: 'whose Pod it is', entries: [entry],
    };
  }
  return undefined;
}

function unclaimed(run: Run): Failure | undefined {
  const late = lastingIn(run, AT_ONCE_MS, ({ set, own, strays }) => {
    if (strays[0] !== undefined) return `adopt ${keyOf(strays[0])}`;
    const misfit = own.find((pod) =>
      isActive(pod) && !matches(set.spec.selector, pod));
    return misfit && `release ${keyOf(misfit)}`;
  });
  if (late === undefined) return undefined;
  const { course, what, from, due } = late;
  const [verb, key = ''] = what.split(' ');
  return {
    expected: verb === 'adopt' ? `${key} adopted by ${course.key}`
      : `${key} without an owner: ${course.key} no longer selects it`,
    happened: verb === 'adopt' ? `nobody's since ${seconds(from)}`
      : `still owned, ${seconds(due - from)} later`,
    at: due, look: 'what the selector says, and what the owner reference',
    about: [course.key, key],
  };
}

/** Finds a set that has too few, where another's Pods match as well. */
function miscounted(run: Run): Failure | undefined {
  const late = lastingIn(run, PATIENCE_MS, (moment) => {
    const isOther = moment.others.length > 0 && moment.own.every(isActive);
    return isOther && activeIn(moment).length < wantedIn(moment)
      ? wantedIn(moment) : undefined;
  });
  if (late === undefined) return undefined;
  const { course, what: wanted, due } = late;
  const { others, ...moment } = momentAt(course, due)!;
  return {
    expected: `${course.key} with ${podsText(wanted)} of its own by ${
      seconds(due)}`,
    happened: `it has ${activeIn({ ...moment, others }).length}; ${
      keyOf(others[0]!)} matches, too, and is another's`,
    at: due, look: 'whose Pods you count', about: [course.key],
  };
}

const echoes: Check = {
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
    const late = lastingIn(run, AT_ONCE_MS, (moment) =>
      untrueIn(moment, refusals.map(({ at }) => at / 1000)), false);
    if (late === undefined) return pass(coursesIn(run).length > 0);
    const { course, what, due } = late;
    const [expected, happened] = what.split(' | ');
    return fail({
      expected: `${expected} in the status of ${course.key}`,
      happened: happened!, at: due, look: 'what you write, and when',
      about: [course.key],
    });
  },
};

function untrueIn(
  moment: Moment, refusedAt: readonly Millis[],
): string | undefined {
  const { set } = moment;
  const active = activeIn(moment);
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
  const isShort = active.length < wantedIn(moment);
  const isRefused = isShort && refusedAt.some((at) => at <= moment.at);
  if (isSaid && isRefused && !condition.message) {
    return `a message in the condition ${FAILURE.type} | none`;
  }
  if (isSaid === isRefused) return undefined;
  return isRefused ? `the condition ${FAILURE.type} | none`
    : `no condition ${FAILURE.type} | it says that Pods are refused`;
}

export const checks: readonly Check[] = [
  reachesN, neverOvershoots, countsTheLiving, claimsFairly, removesTheLeast,
  echoes,
];
