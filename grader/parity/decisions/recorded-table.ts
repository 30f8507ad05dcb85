// Tables of recordings/scheduler: nodes, and Pods that came one after another,
// with what a real kube-scheduler made of each.

import type { v1 } from '@clusterwright/engine';

export interface RecordedTable {
  /** 't05-pod-affinity' */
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
  /** null: the Pod got none, and was deleted before the next one came. */
  readonly node: string | null;
  /** Node -> plugin -> its score, times its weight. Empty where one node or
   *  none could take the Pod. */
  readonly scores?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Nodes with the highest total, of which chance chose one. */
  readonly best?: readonly string[];
  /** Pods that had to leave for it. */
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
