// ReplicaSets.
// Upstream: api/apps/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type {
  ConditionStatus, LabelSelector, NamespacedObject, Time,
} from './meta.ts';
import type { PodTemplateSpec } from './pod.ts';
import { ONE_TEMPLATE } from './workload-traits.ts';

/** Keeps so many Pods of one template. */
export interface ReplicaSet extends NamespacedObject {
  readonly spec: ReplicaSetSpec;
  readonly status: ReplicaSetStatus;
}

export interface ReplicaSetSpec {
  /** How many Pods there are to be. Default 1. */
  readonly replicas?: number;
  readonly minReadySeconds?: number;
  /** Its Pods; the template's labels must fit. */
  readonly selector: LabelSelector;
  /** What each Pod is made from. */
  readonly template: PodTemplateSpec;
}

export interface ReplicaSetStatus {
  /** How many Pods there are. */
  readonly replicas: number;
  readonly fullyLabeledReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly terminatingReplicas?: number;
  readonly observedGeneration?: number;
  readonly conditions?: readonly ReplicaSetCondition[];
}

export interface ReplicaSetCondition {
  readonly type: string;
  readonly status: ConditionStatus;
  readonly lastTransitionTime: Time;
  readonly reason?: string;
  readonly message?: string;
}

/** ReplicaSets: so many Pods of one template. */
export const replicasets = defineResource<ReplicaSet>(
  'apps/v1', 'ReplicaSet', { shortNames: ['rs'], ...ONE_TEMPLATE },
);
