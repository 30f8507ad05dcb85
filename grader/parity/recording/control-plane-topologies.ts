// The control plane layouts of the real clusters that were recorded with
// several replicas. The recordings' headers describe the layouts only in prose,
// so they are repeated here as simulator options.

import type { Cluster, ClusterOptions } from '@clusterwright/engine';

export interface Topology {
  readonly controlPlane: NonNullable<ClusterOptions['controlPlane']>;
  /** The control plane node whose scheduler and controller manager are the
   *  leaders when the recording starts. */
  readonly leading: string;
  /** The control plane replicas that are not running when the recording
   *  starts. */
  readonly down: readonly string[];
  /** Maps component names in the recording's steps to the simulator's names. */
  readonly names: Readonly<Record<string, string>>;
}

/** Three etcd members and two API servers, A and B, without a load balancer. */
function twoServers(leading: string, kubectl: string): Topology {
  const pinned = {
    'cp-1': 'cp-1', 'node-1': 'cp-1', 'cp-2': 'cp-2', 'node-2': 'cp-2',
    outside: kubectl,
  };
  return {
    controlPlane: { machines: 3, apiServers: 2, kubelets: false, pinned },
    leading, down: [],
    names: {
      'etcd-1': 'etcd/cp-1', 'etcd-2': 'etcd/cp-2', 'etcd-3': 'etcd/cp-3',
      'kube-apiserver-a': 'kube-apiserver/cp-1',
      'kube-scheduler-a': 'kube-scheduler/cp-1',
      'kube-controller-manager-a': 'kube-controller-manager/cp-1',
    },
  };
}

export const TOPOLOGIES: ReadonlyMap<string, Topology> = new Map([
  ['etcd-quorum', twoServers('cp-1', 'cp-1')],
  ['ha-apiservers', twoServers('cp-2', 'cp-2')],
  ['leader-election', {
    controlPlane: { machines: 2, apiServers: 1, kubelets: false },
    leading: 'cp-1',
    down: ['kube-scheduler/cp-2', 'kube-controller-manager/cp-2'],
    names: {
      'kube-scheduler': 'kube-scheduler/cp-1',
      'kube-scheduler-2': 'kube-scheduler/cp-2',
      'kube-controller-manager-2': 'kube-controller-manager/cp-2',
    },
  }],
]);

const ELECTED = ['kube-scheduler', 'kube-controller-manager'];

/** Runs the cluster until the same replicas are leaders as in the recording. */
export function arrange(cluster: Cluster, { leading, down }: Topology): void {
  const wanted = ELECTED.map((slot) => `${slot}/${leading}`);
  const others = cluster.components.filter((name) =>
    ELECTED.includes(name.split('/')[0]!) && !wanted.includes(name));
  for (const name of others) cluster.crash(name);
  cluster.runUntil(() =>
    ELECTED.every((slot, i) => cluster.leaderOf(slot) === wanted[i]));
  for (const name of others) if (!down.includes(name)) void cluster.start(name);
}
