// Jobs.
// Upstream: api/batch/v1/types.go. Same fields, spelling and order.

import { conditionOf } from './conditions.ts';
import { defineResource } from './kind.ts';
import type {
  ConditionStatus, LabelSelector, NamespacedObject, Time,
} from './meta.ts';
import type { PodTemplateSpec } from './pod.ts';
import { TEMPLATE_SPEC } from './workload-traits.ts';

export interface Job extends NamespacedObject {
  readonly spec: JobSpec;
  readonly status: JobStatus;
}

export interface JobSpec {
  readonly parallelism?: number;
  readonly completions?: number;
  readonly activeDeadlineSeconds?: number;
  readonly podFailurePolicy?: PodFailurePolicy;
  readonly successPolicy?: SuccessPolicy;
  /** Failed Pods before the Job fails. Default 6. */
  readonly backoffLimit?: number;
  readonly backoffLimitPerIndex?: number;
  readonly maxFailedIndexes?: number;
  readonly selector?: LabelSelector;
  readonly manualSelector?: boolean;
  readonly template: PodTemplateSpec;
  readonly ttlSecondsAfterFinished?: number;
  readonly completionMode?: string;
  readonly suspend?: boolean;
  readonly podReplacementPolicy?: string;
  readonly managedBy?: string;
}

export interface PodFailurePolicy {
  readonly rules: readonly PodFailurePolicyRule[];
}

export interface PodFailurePolicyRule {
  readonly action: string;
  readonly onExitCodes?: PodFailurePolicyOnExitCodesRequirement;
  readonly onPodConditions?: readonly PodFailurePolicyOnPodConditionsPattern[];
}

export interface PodFailurePolicyOnExitCodesRequirement {
  readonly containerName?: string;
  readonly operator: string;
  readonly values: readonly number[];
}

export interface PodFailurePolicyOnPodConditionsPattern {
  readonly status?: string;
  readonly type: string;
}

export interface SuccessPolicy {
  readonly rules: readonly SuccessPolicyRule[];
}

export interface SuccessPolicyRule {
  readonly succeededCount?: number;
  readonly succeededIndexes?: string;
}

export interface JobStatus {
  readonly conditions?: readonly JobCondition[];
  readonly startTime?: Time;
  readonly completionTime?: Time;
  readonly active?: number;
  readonly succeeded?: number;
  readonly failed?: number;
  readonly terminating?: number;
  readonly completedIndexes?: string;
  readonly failedIndexes?: string;
  readonly uncountedTerminatedPods?: UncountedTerminatedPods;
  readonly ready?: number;
}

export interface JobCondition {
  readonly type: string;
  readonly status: ConditionStatus;
  readonly lastProbeTime?: Time;
  readonly lastTransitionTime?: Time;
  readonly reason?: string;
  readonly message?: string;
}

export interface UncountedTerminatedPods {
  readonly failed?: readonly string[];
  readonly succeeded?: readonly string[];
}

export const jobs = defineResource<Job>('batch/v1', 'Job', {
  categories: ['all'],
  podSpec: TEMPLATE_SPEC,
  progress: ({ spec, status }) =>
    `${status.succeeded ?? 0} of ${spec.completions ?? 1} complete`,
  workload: { isMet },
});

/** It is over, well or not, or is to wait and has no Pod left. */
function isMet(object: Job): boolean {
  const { spec: { suspend }, status } = object;
  return (suspend && !status.active)
    || ['Complete', 'Failed'].some((type) =>
      conditionOf(object, type)?.status === 'True');
}
