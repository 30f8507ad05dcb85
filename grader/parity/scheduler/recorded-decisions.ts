// The format of the files in recordings/scheduler, which are called tables.
// Each has a set of nodes, a sequence of Pods, and a real kube-scheduler's
// decision for each Pod.

import type { v1 } from '@clusterwright/engine';

export interface RecordedTable {
  /** The recording's name, such as 't05-pod-affinity'. */
  readonly table: string;
  /** Version of the scheduler, and its configuration if it had one. */
  readonly scheduler?: string | { readonly config?: object };
  readonly nodes: readonly RecordedNode[];
  readonly services: readonly v1.Service[];
  readonly priorityClasses: readonly object[];
  readonly pods: readonly Placement[];
}

export interface RecordedNode {
  readonly name: string;
  readonly allocatable: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints?: readonly v1.Taint[];
  readonly unschedulable?: boolean;
  readonly images?: readonly v1.ContainerImage[];
}

export interface Placement {
  readonly pod: v1.Pod;
  /** The chosen node, or null if the Pod was unschedulable. Such a Pod was
   *  deleted before the next one was created. */
  readonly node: string | null;
  /** Weighted scores by node, then by plugin. Empty if at most one node was
   *  feasible. */
  readonly scores?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The nodes with the highest total score. One was chosen at random. */
  readonly best?: readonly string[];
  /** The Pods that were preempted to make room for this one. */
  readonly victims?: readonly string[];
  readonly message?: string;
}

export function nodeObject(node: RecordedNode): object {
  const { name, labels, allocatable, images, taints, unschedulable } = node;
  return {
    apiVersion: 'v1', kind: 'Node',
    metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
    spec: { taints, unschedulable },
    status: { allocatable, capacity: allocatable, images },
  };
}
