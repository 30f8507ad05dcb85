// The types of ReplicationControllers, the predecessor of ReplicaSets.
// Upstream: api/core/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { NamespacedObject } from './meta.ts';
import type { PodTemplateSpec } from './pod.ts';
import type { ReplicaSetCondition } from './replica-set.ts';
import { ONE_TEMPLATE } from './workload-traits.ts';

/** Maintains a fixed number of Pods from one template, without rollouts. */
export interface ReplicationController extends NamespacedObject {
  readonly spec: ReplicationControllerSpec;
  readonly status: ReplicationControllerStatus;
}

export interface ReplicationControllerSpec {
  readonly replicas?: number;
  readonly minReadySeconds?: number;
  /** The labels that select its Pods. Defaults to the template's labels. */
  readonly selector?: Readonly<Record<string, string>>;
  readonly template?: PodTemplateSpec;
}

export interface ReplicationControllerStatus {
  readonly replicas: number;
  readonly fullyLabeledReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly observedGeneration?: number;
  readonly conditions?: readonly ReplicationControllerCondition[];
}

export type ReplicationControllerCondition = ReplicaSetCondition;

/** ReplicationControllers, which maintain a fixed number of Pods. */
export const replicationcontrollers = defineResource<ReplicationController>(
  'v1', 'ReplicationController', { shortNames: ['rc'], ...ONE_TEMPLATE },
);
