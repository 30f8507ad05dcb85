// Queries on the journal (the simulation's event log) for the checks: each
// resize that the learner's `nextSizes` caused, and the state of the rollout at
// that time.

import { conditionOf, controllerOf, isTerminating, matches } from '#engine';
import type { appsv1, Key, Millis, v1 } from '#engine';
import { perRun } from '#kit';
import type { EntryOf, Run, StoredEntry } from '#kit';
import type { Rollout, SetNow, Sizes } from './contract.ts';

const SETS = 'replicasets.apps';
const DEPLOYMENTS = 'deployments.apps';
const REVISION = 'deployment.kubernetes.io/revision';
const DESIRED = 'deployment.kubernetes.io/desired-replicas';
const DEFAULT_BOUND = '25%';

/** One resize of a ReplicaSet that the learner's `nextSizes` caused. */
export interface Step {
  readonly at: Millis;
  readonly entry: StoredEntry;
  readonly deployment: Key;
  readonly set: appsv1.ReplicaSet;
  /** The rollout's state before this resize. `sizes` holds the ReplicaSets'
   *  sizes after it. */
  readonly now: Rollout;
  readonly sizes: Sizes;
}

export const stepsIn = perRun((run): readonly Step[] =>
  run.of('stored').flatMap((entry) => stepFrom(run, entry)));

function stepFrom(run: Run, entry: StoredEntry): Step[] {
  const set = entry.after as appsv1.ReplicaSet | undefined;
  if (entry.resource !== SETS || entry.by !== run.actor || !set) return [];
  const before = entry.before as appsv1.ReplicaSet | undefined;
  const from = before === undefined ? 0 : sizeOf(before);
  if (from === sizeOf(set) || isScaled(before, set)) return [];
  const at = entry.at / 1000;
  const deployment = ownerOf(set);
  const state = stateAt(run, deployment, at);
  if (state === undefined) return [];
  const { now, sets } = state;
  const sizes = [now.newSet, ...now.oldSets].map(({ replicas }) => replicas);
  const changed = sets.findIndex((each) =>
    each?.metadata.uid === set.metadata.uid);
  const [newSet, ...oldSets] = [now.newSet, ...now.oldSets].map((each, i) =>
    (i === changed ? { ...each, replicas: from } : each));
  return [{
    at, entry, deployment, set,
    now: { ...now, newSet: newSet!, oldSets },
    sizes: { newSet: sizes[0]!, oldSets: sizes.slice(1) },
  }];
}

/** Whether a ReplicaSet was resized because a user scaled the Deployment, and
 *  not because of the learner's `nextSizes`. */
function isScaled(
  before: appsv1.ReplicaSet | undefined, after: appsv1.ReplicaSet,
): boolean {
  return before !== undefined && before.metadata.annotations?.[DESIRED]
    !== after.metadata.annotations?.[DESIRED];
}

function ownerOf(set: appsv1.ReplicaSet): Key {
  return `${set.metadata.namespace}/${controllerOf(set)?.name}`;
}

function sizeOf({ spec }: appsv1.ReplicaSet): number {
  return spec.replicas ?? 1;
}

interface RolloutState {
  readonly now: Rollout;
  /** The new ReplicaSet, or undefined if it does not exist yet, followed by the
   *  old ones. */
  readonly sets: readonly (appsv1.ReplicaSet | undefined)[];
}

/** Returns the state of a rollout at the time `at`, or undefined if the
 *  controller would not call the learner's `nextSizes` then. */
export function stateAt(
  run: Run, key: Key, at: Millis,
): RolloutState | undefined {
  const deployment = run.objectAt<appsv1.Deployment>(DEPLOYMENTS, key, at);
  if (deployment === undefined || isTerminating(deployment)) return undefined;
  const { spec: { paused, replicas = 1, strategy = {} } } = deployment;
  if (paused === true || strategy.type === 'Recreate') return undefined;
  const { maxSurge = DEFAULT_BOUND, maxUnavailable = DEFAULT_BOUND } =
    strategy.rollingUpdate ?? {};
  const all = run.objectsAt<appsv1.ReplicaSet>(SETS, at)
    .filter((set) => ownerOf(set) === key);
  const revision = deployment.metadata.annotations?.[REVISION];
  const newSet = all.find(({ metadata }) =>
    metadata.annotations?.[REVISION] === revision);
  const old = all.filter((set) => set !== newSet);
  return {
    now: {
      replicas, maxSurge, maxUnavailable,
      newSet: newSet === undefined ? { replicas: 0, available: 0 }
        : setNow(newSet),
      oldSets: old.map(setNow),
    },
    sets: [newSet, ...old],
  };
}

function setNow(set: appsv1.ReplicaSet): SetNow {
  const replicas = sizeOf(set);
  const { availableReplicas = 0 } = set.status ?? {};
  return { replicas, available: Math.min(replicas, availableReplicas) };
}

/** The times at which each Deployment or one of its ReplicaSets changed. */
export function changeTimesIn(run: Run): ReadonlyMap<Key, readonly Millis[]> {
  const times = new Map<Key, Millis[]>();
  for (const { resource, key, before, after, at } of run.of('stored')) {
    const set = (after ?? before) as appsv1.ReplicaSet;
    const isSet = resource === SETS;
    if (!isSet && resource !== DEPLOYMENTS) continue;
    const owner = isSet ? ownerOf(set) : key;
    const known = times.get(owner);
    if (known === undefined) times.set(owner, [at / 1000]);
    else known.push(at / 1000);
  }
  return times;
}

type Routed = EntryOf<'routed'>;

export interface Outage {
  /** The first client request that the Service refused for lack of a ready
   *  Pod. */
  readonly entry: Routed;
  readonly at: Millis;
  /** The ReplicaSet resize that removed the last ready Pod. */
  readonly step: Step;
}

/** Finds a request that was refused because the rollout left no ready Pod.
 *  Outages caused by a failed node or container do not count. */
export function outageIn(run: Run): Outage | undefined {
  for (const entry of run.of('routed')) {
    if (entry.outcome !== 'refused' || entry.endpoint !== undefined) continue;
    const step = stepBehind(run, entry);
    if (step !== undefined) return { entry, at: entry.sentAt / 1000, step };
  }
  return undefined;
}

function stepBehind(run: Run, { service, sentAt }: Routed): Step | undefined {
  const at = sentAt / 1000;
  const { spec } = run.objectAt<v1.Service>('services', service, at) ?? {};
  if (spec?.selector === undefined) return undefined;
  const matchLabels = spec.selector;
  const last = run.of('stored').findLast((entry) => entry.at <= sentAt
    && entry.resource === 'pods' && entry.before !== undefined
    && matches({ matchLabels }, entry.before)
    && canServe(entry.before as v1.Pod)
    && !canServe(entry.after as v1.Pod | undefined));
  if (last?.verb !== 'delete') return undefined;
  const owner = controllerOf(last.before!);
  return stepsIn(run).findLast(({ at: then, set, now, sizes }) =>
    then <= last.at / 1000 && set.metadata.uid === owner?.uid
    && sum(sizes) < sum({
      newSet: now.newSet.replicas,
      oldSets: now.oldSets.map(({ replicas }) => replicas),
    }));
}

function sum({ newSet, oldSets }: Sizes): number {
  return oldSets.reduce((all, size) => all + size, newSet);
}

function canServe(pod: v1.Pod | undefined): boolean {
  return pod !== undefined && !isTerminating(pod)
    && conditionOf(pod, 'Ready')?.status === 'True';
}
