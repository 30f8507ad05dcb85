// Plans a step of a DaemonSet's rolling update: which old Pods to delete, and
// where to start a new Pod alongside the old one.
// Upstream: rollingUpdate of pkg/controller/daemon/update.go.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isPodReady } from '../../../machinery/api/conditions.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { POD_HASH } from '../revisions.ts';

/** How many nodes may run an extra Pod, and how many may lack an available
 *  Pod. */
export interface Bounds {
  readonly maxSurge: number;
  readonly maxUnavailable: number;
}

/** Resolves maxSurge and maxUnavailable to node counts. `count` is the number
 *  of nodes that should run a Pod. */
export function boundsOf({ spec }: appsv1.DaemonSet, count: number): Bounds {
  const { maxSurge = 0, maxUnavailable = 1 }
    = spec.updateStrategy?.rollingUpdate ?? {};
  const scaled = (value: number | string): number =>
    (typeof value === 'number' ? value
      : Math.ceil(Number.parseInt(value, 10) * count / 100));
  const bounds = {
    maxSurge: scaled(maxSurge), maxUnavailable: scaled(maxUnavailable),
  };
  const isStuck = bounds.maxSurge === 0 && bounds.maxUnavailable === 0;
  return isStuck ? { ...bounds, maxUnavailable: 1 } : bounds;
}

export function allowsSurge(set: appsv1.DaemonSet): boolean {
  const { type } = set.spec.updateStrategy ?? {};
  return type === 'RollingUpdate' && boundsOf(set, 1).maxSurge > 0;
}

/** A node and the DaemonSet's Pods on it. */
export interface NodePods {
  readonly node: string;
  /** True if the DaemonSet wants a Pod on the node. */
  readonly isWanted: boolean;
  readonly pods: readonly v1.Pod[];
}

/** A predicate on a Pod, such as whether it is available. */
type Test = (pod: v1.Pod) => boolean;

export interface Plan {
  readonly leaving: readonly v1.Pod[];
  /** The nodes on which to start a new Pod alongside the old one. */
  readonly coming: readonly string[];
}

/** A DaemonSet's Pods on one node: `fresh` has the current template, and `old`
 *  has an earlier one. There is no Pair for a node that has several fresh or
 *  several old Pods. */
interface Pair {
  readonly fresh: v1.Pod | undefined;
  readonly old: v1.Pod | undefined;
}

/** Returns a predicate that matches Pods with the given template hash. */
function freshBy(hash: string): Test {
  return ({ metadata: { labels } }) => labels?.[POD_HASH] === hash;
}

function pairOf({ pods }: NodePods, hash: string): Pair | undefined {
  const present = pods.filter((pod) => !isTerminating(pod));
  const isFresh = freshBy(hash);
  const [fresh, ...more] = present.filter(isFresh);
  const [old, ...others] = present.filter((pod) => !isFresh(pod));
  return more.length + others.length > 0 ? undefined : { fresh, old };
}

export function renewalPlan(
  bounds: Bounds,
  places: readonly NodePods[],
  hash: string,
  isAvailable: Test,
): Plan {
  return bounds.maxSurge > 0
    ? besideOld(bounds.maxSurge, places, hash, isAvailable)
    : insteadOfOld(bounds.maxUnavailable, places, hash, isAvailable);
}

// #region renew
/** Deletes old Pods while fewer than `most` nodes lack an available Pod.
 *  Unavailable old Pods are deleted first. */
function insteadOfOld(
  most: number,
  places: readonly NodePods[],
  hash: string,
  isAvailable: Test,
): Plan {
  let unavailable = 0;
  const broken: v1.Pod[] = [];
  const working: v1.Pod[] = [];
  for (const place of places) {
    const { fresh, old } = pairOf(place, hash) ?? {};
    const only = fresh === undefined ? old : old === undefined && fresh;
    const isWorking = only ? isAvailable(only) : false;
    if (!isWorking) unavailable += 1;
    if (old !== undefined && only === old) {
      (isWorking ? working : broken).push(old);
    }
  }
  const more = Math.max(0, most - unavailable);
  return { leaving: [...broken, ...working.slice(0, more)], coming: [] };
}
// #endregion renew

/** Plans a surge update: an old Pod is deleted once its replacement is
 *  available. Unavailable Pods get a replacement immediately, regardless of
 *  maxSurge. */
function besideOld(
  most: number,
  places: readonly NodePods[],
  hash: string,
  isAvailable: Test,
): Plan {
  let surge = 0;
  let available = 0;
  const leaving: v1.Pod[] = [];
  const unwanted: v1.Pod[] = [];
  const urgent: string[] = [];
  const others: string[] = [];
  for (const place of places) {
    const pair = pairOf(place, hash);
    if (pair === undefined) surge += 1;
    const { fresh, old } = pair ?? {};
    const first = old ?? fresh;
    const isWorking = first !== undefined && isAvailable(first);
    if (isWorking) available += 1;
    if (old === undefined) continue;
    if (fresh !== undefined) {
      if (isAvailable(fresh)) leaving.push(old);
      else surge += 1;
    } else if (!place.isWanted) (isWorking ? unwanted : leaving).push(old);
    else (isWorking ? others : urgent).push(place.node);
  }
  const wanted = places.filter(({ isWanted }) => isWanted).length;
  const dispensable = Math.max(0, available - wanted);
  return {
    leaving: [...leaving, ...unwanted.slice(0, dispensable)],
    coming: [...urgent, ...others.slice(0, Math.max(0, most - surge))],
  };
}

/** Returns a node's surplus Pods. `running` is sorted oldest first. In a surge
 *  update, both an old and a new Pod are kept as long as only the old one is
 *  available. */
export function excessOf(
  running: readonly v1.Pod[],
  hash: string,
  hasSurge: boolean,
  isAvailable: Test,
): readonly v1.Pod[] {
  if (!hasSurge || running.length < 2) return running.slice(1);
  const isFresh = freshBy(hash);
  const fresh = running.find(isFresh);
  const old = running.find((pod) => !isFresh(pod));
  const others = running.filter((pod) => pod !== fresh && pod !== old);
  const isOver = fresh !== undefined && old !== undefined
    && (!isPodReady(old) || isAvailable(fresh));
  return isOver ? [...others, old] : others;
}
