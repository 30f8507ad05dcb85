// Reads out of a run what the checks need: each ReplicaSet over time, with the
// Pods that are its own, and what the learner's controller asked for.

import { controllerOf, isActive, isTerminating, matches, parseTime }
  from '#engine';
import type { appsv1, Key, Millis, v1 } from '#engine';
import { deadlineFor, perRun, requestsIn, storedIn } from '#kit';
import type { Run, StoredEntry } from '#kit';

/** Shows a set and all that matters to it, from `at` to the next moment. */
export interface Moment {
  readonly at: Millis;
  /** Time by the server's clock, to the second. */
  readonly date: Millis;
  readonly set: appsv1.ReplicaSet;
  /** Pods whose controller it is, finished and leaving ones too. */
  readonly own: readonly v1.Pod[];
  /** Pods of its namespace that match and are nobody's. */
  readonly strays: readonly v1.Pod[];
  /** Pods that match and are another's. */
  readonly others: readonly v1.Pod[];
}

/** Follows a set from its creation to its end. */
export interface Course {
  readonly key: Key;
  readonly moments: readonly Moment[];
  readonly endedAt: Millis;
}

export const coursesIn = perRun(readCourses);

interface Open {
  readonly key: Key;
  /** Time that the server's clock showed at 0. */
  readonly epoch: Millis;
  readonly moments: Moment[];
  endedAt: Millis;
}

function readCourses(run: Run): readonly Course[] {
  const pods = new Map<Key, v1.Pod>();
  const sets = new Map<Key, appsv1.ReplicaSet>();
  const courses = new Map<string, Open>();
  const stored = storedIn(run, 'pods', 'replicasets.apps');
  for (const { resource, key, before, after, at: micros } of stored) {
    const at = micros / 1000;
    const all: Map<Key, unknown> = resource === 'pods' ? pods : sets;
    if (after === undefined) all.delete(key);
    else all.set(key, after);
    if (resource !== 'pods' && after === undefined) {
      courses.get(before!.metadata.uid)!.endedAt = at;
    }
    const { namespace } = (after ?? before)!.metadata;
    const there = [...pods.values()].filter(({ metadata }) =>
      metadata.namespace === namespace);
    for (const [setKey, set] of sets) {
      if (set.metadata.namespace !== namespace) continue;
      const { uid, creationTimestamp } = set.metadata;
      const course = courses.get(uid) ?? {
        key: setKey, moments: [], endedAt: run.endedAt,
        epoch: parseTime(creationTimestamp) - at,
      };
      courses.set(uid, course);
      const date = course.epoch + at;
      course.moments.push({ at, date, set, ...familyOf(set, there) });
    }
  }
  return [...courses.values()];
}

function familyOf(
  set: appsv1.ReplicaSet, there: readonly v1.Pod[],
): Pick<Moment, 'own' | 'strays' | 'others'> {
  const { uid } = set.metadata;
  const isOwn = (pod: v1.Pod): boolean => controllerOf(pod)?.uid === uid;
  const alike = there.filter((pod) =>
    !isOwn(pod) && isActive(pod) && matches(set.spec.selector, pod));
  return {
    own: there.filter(isOwn),
    strays: alike.filter((pod) => controllerOf(pod) === undefined),
    others: alike.filter((pod) => controllerOf(pod) !== undefined),
  };
}

export function wantedIn({ set }: Moment): number {
  return isTerminating(set) ? 0 : set.spec.replicas ?? 1;
}

/** Finds the Pods that count. */
export function activeIn({ set, own }: Moment): readonly v1.Pod[] {
  return own.filter((pod) => isActive(pod) && matches(set.spec.selector, pod));
}

export function momentAt({ moments }: Course, at: Millis): Moment | undefined {
  return moments.findLast((moment) => moment.at <= at);
}

/** Says what is amiss, and since when. */
export interface Lasting<T> {
  readonly course: Course;
  readonly what: T;
  readonly from: Millis;
  /** Time by which it should have been over. */
  readonly due: Millis;
}

/** Finds the first thing amiss that lasts longer than the learner's controller
 *  may need. `amissIn` gives a value that is equal as long as it is the same
 *  fault. `isRetried` says whether a refused create excuses it. */
export function lastingIn<T extends string | number>(
  run: Run,
  patience: Millis,
  amissIn: (moment: Moment) => T | undefined,
  isRetried = true,
): Lasting<T> | undefined {
  const found = coursesIn(run).flatMap((course): Lasting<T>[] => {
    const { moments, endedAt } = course;
    const spans: { what: T | undefined; from: Millis }[] = [];
    for (const moment of moments) {
      const what = isTerminating(moment.set) ? undefined : amissIn(moment);
      if (spans.at(-1)?.what !== what) spans.push({ what, from: moment.at });
    }
    return spans.flatMap(({ what, from }, i) => {
      const to = spans[i + 1]?.from ?? endedAt;
      const due = Math.max(deadlineFor(run, from, patience),
        isRetried ? retryOf(run, from, patience) : 0);
      return what === undefined || to <= due ? []
        : [{ course, what, from, due }];
    });
  });
  return found.sort((a, b) => a.due - b.due)[0];
}

/** Creates of Pods that the server refused. */
export function refusalsIn(run: Run) {
  return requestsIn(run, 'pods').filter(({ request: { verb }, code }) =>
    verb === 'create' && code >= 400);
}

/** Time between news of a Pod and one request about it. */
export const AT_ONCE_MS: Millis = 2_000;
/** Time that a queue lets a key wait after its first failure, and at most. */
const [RETRY_MS, RETRY_MS_MAX]: readonly Millis[] = [5, 1_000_000];

/** Counts until the next try, which comes after twice as long each time. */
function retryOf(run: Run, from: Millis, ms: Millis): Millis {
  const refused = refusalsIn(run).map(({ at }) => at / 1000)
    .filter((at) => at >= from - ms);
  let wait = RETRY_MS!;
  for (let i = 1; i < refused.length && wait < RETRY_MS_MAX!; i += 1) wait *= 2;
  return (refused.at(-1) ?? 0) + wait + ms;
}

export interface Change {
  readonly entry: StoredEntry;
  readonly at: Millis;
  readonly pod: v1.Pod;
  readonly course: Course;
}

/** Pods of a set that the learner's controller made. */
export function createdIn(run: Run): readonly Change[] {
  return changesIn(run, ({ before, after }) =>
    (before === undefined ? after : undefined));
}

/** Pods of a set that it deleted, as they were before. */
export function deletedIn(run: Run): readonly Change[] {
  return changesIn(run, ({ before, after }) => {
    const isLeaving = after === undefined || isTerminating(after);
    return before !== undefined && isLeaving && !isTerminating(before)
      ? before : undefined;
  });
}

function changesIn(
  run: Run, podIn: (entry: StoredEntry) => StoredEntry['after'],
): readonly Change[] {
  return storedIn(run, 'pods').flatMap((entry) => {
    if (entry.by !== run.actor) return [];
    const pod = podIn(entry) as v1.Pod | undefined;
    const uid = pod && controllerOf(pod)?.uid;
    const course = coursesIn(run).find(({ moments }) =>
      moments[0]!.set.metadata.uid === uid);
    return pod === undefined || course === undefined ? []
      : [{ entry, at: entry.at / 1000, pod, course }];
  });
}

/** Age that a cache may have. */
export const NEWS_MS: Millis = 1_000;

/** Gives the state just before, and those that a cache may still have shown. */
export function lately({ moments }: Course, at: Millis): readonly Moment[] {
  const before = moments.filter((moment) => moment.at < at);
  const first = before.findLastIndex((moment) => moment.at <= at - NEWS_MS);
  return before.slice(Math.max(first, 0));
}

export function podsText(count: number): string {
  return `${count} Pod${count === 1 ? '' : 's'}`;
}
