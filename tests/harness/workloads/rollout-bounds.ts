// Checks that a rolling update respects maxSurge and maxUnavailable at every
// etcd revision.
//
// Upstream guarantees two things (pkg/controller/deployment/rolling.go, and
// rollingUpdate of pkg/controller/daemon/update.go): an update never exceeds
// maxSurge, and never removes available Pods beyond maxUnavailable. For a
// Deployment, the count is the total size of its ReplicaSets, which may briefly
// be ahead of their Pods.
//
// Scenarios for this check must not have failing Pods, lost nodes, manual
// deletions or changes of `replicas`, since those can break the bounds.

import {
  controllerOf, isActive, isPodReady, StoredState,
} from '@clusterwright/engine';
import type { appsv1, Cluster, v1 } from '@clusterwright/engine';

interface Rolling {
  /** The workload's desired number of Pods. `most` adds maxSurge to it, and
   *  `least` subtracts maxUnavailable. */
  readonly wanted: number;
  readonly most: number;
  readonly least: number;
  size(state: StoredState): number;
}

/** Resolves a bound to a Pod count. A percentage such as '25%' is relative to
 *  the replicas. */
function countOf(
  bound: number | string, replicas: number, round: (n: number) => number,
): number {
  return typeof bound === 'number' ? bound
    : round(Number(bound.replace('%', '')) * replicas / 100);
}

function rollingDeployment(
  { spec: { replicas: wanted = 1, strategy } }: appsv1.Deployment,
): Rolling {
  const { maxSurge = '25%', maxUnavailable = '25%' }
    = strategy?.rollingUpdate ?? {};
  const surge = countOf(maxSurge, wanted, Math.ceil);
  const missing = countOf(maxUnavailable, wanted, Math.floor);
  return {
    wanted, most: wanted + surge,
    // If maxSurge and maxUnavailable both round to 0, one Pod is allowed to be
    // unavailable. Otherwise the rollout could not progress.
    least: wanted - (surge === 0 ? Math.max(1, missing) : missing),
    size: (state) => (state.list('replicasets.apps') as appsv1.ReplicaSet[])
      .reduce((sum, { spec }) => sum + (spec.replicas ?? 1), 0),
  };
}

function rollingDaemonSet(
  { spec: { updateStrategy } }: appsv1.DaemonSet, wanted: number,
): Rolling {
  const { maxSurge = 0, maxUnavailable = 1 }
    = updateStrategy?.rollingUpdate ?? {};
  return {
    wanted, most: wanted + countOf(maxSurge, wanted, Math.ceil),
    least: wanted - countOf(maxUnavailable, wanted, Math.ceil),
    size: (state) => ownedIn(state).length,
  };
}

function ownedIn(state: StoredState): readonly v1.Pod[] {
  return (state.list('pods') as readonly v1.Pod[]).filter((pod) =>
    controllerOf(pod) !== undefined && isActive(pod));
}

/** Describes the first time that the cluster's only workload violated maxSurge
 *  or maxUnavailable, or returns undefined. Checking starts once the workload
 *  has been fully ready. */
export function breachIn(cluster: Cluster): string | undefined {
  const [deployment]
    = cluster.objects<appsv1.Deployment>('deployments.apps');
  const [daemonSet] = cluster.objects<appsv1.DaemonSet>('daemonsets.apps');
  const { wanted, most, least, size } = deployment !== undefined
    ? rollingDeployment(deployment)
    : rollingDaemonSet(daemonSet!, cluster.nodes.length);
  const state = new StoredState();
  let hasBegun = false;
  for (const entry of cluster.entries()) {
    if (entry.kind !== 'stored') continue;
    state.note(entry);
    if (!['pods', 'replicasets.apps'].includes(entry.resource)) continue;
    const ready = ownedIn(state).filter(isPodReady).length;
    hasBegun ||= ready === wanted;
    if (!hasBegun) continue;
    const when = `revision ${entry.rv}, ${entry.at / 1_000_000} s, ${
      entry.by} ${entry.verb} ${entry.resource} ${entry.key}`;
    const found = size(state);
    if (found > most) {
      return `${when}: expected at most ${most} Pods, found ${found}`;
    }
    if (ready < least) {
      return `${when}: expected at least ${least} ready Pods, found ${ready}`;
    }
  }
  return undefined;
}
