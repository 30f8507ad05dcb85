// Deployments.
// Upstream: api/apps/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type {
  ConditionStatus, IntOrString, LabelSelector, NamespacedObject, Time,
} from './meta.ts';
import type { PodTemplateSpec } from './pod.ts';
import { hasReplicas, readyReplicas, TEMPLATE_SPEC }
  from './workload-traits.ts';

/** Brings Pods from one version to the next. It makes a ReplicaSet for each
 *  version of its template. */
export interface Deployment extends NamespacedObject {
  readonly spec: DeploymentSpec;
  readonly status: DeploymentStatus;
}

export interface DeploymentSpec {
  /** How many Pods there are to be. Default 1. */
  readonly replicas?: number;
  /** Its Pods; the template's labels must fit. */
  readonly selector: LabelSelector;
  /** What each Pod is made from. */
  readonly template: PodTemplateSpec;
  readonly strategy?: DeploymentStrategy;
  /** How long a Pod must be Ready before it counts as available. */
  readonly minReadySeconds?: number;
  readonly revisionHistoryLimit?: number;
  /** No roll-out while it is set; scaling goes on. */
  readonly paused?: boolean;
  readonly progressDeadlineSeconds?: number;
}

export interface DeploymentStrategy {
  /** RollingUpdate (default) or Recreate. */
  readonly type?: string;
  readonly rollingUpdate?: RollingUpdateDeployment;
}

export interface RollingUpdateDeployment {
  /** How many Pods may be missing meanwhile, as a number or as '25%'. */
  readonly maxUnavailable?: IntOrString;
  /** How many Pods there may be too many meanwhile, as a number or as '25%'. */
  readonly maxSurge?: IntOrString;
}

export interface DeploymentStatus {
  readonly observedGeneration?: number;
  readonly replicas?: number;
  readonly updatedReplicas?: number;
  readonly readyReplicas?: number;
  readonly availableReplicas?: number;
  readonly unavailableReplicas?: number;
  readonly terminatingReplicas?: number;
  readonly conditions?: readonly DeploymentCondition[];
  /** Makes another hash when a name is taken by another template. */
  readonly collisionCount?: number;
}

export interface DeploymentCondition {
  readonly type: string;
  readonly status: ConditionStatus;
  readonly lastUpdateTime: Time;
  readonly lastTransitionTime: Time;
  readonly reason?: string;
  readonly message?: string;
}

/** Deployments: bring Pods from one version to the next. */
export const deployments = defineResource<Deployment>(
  'apps/v1', 'Deployment', {
    shortNames: ['deploy'],
    categories: ['all'],
    podSpec: TEMPLATE_SPEC,
    progress: readyReplicas,
    workload: { isMet, isScaled: true, hasRollouts: true },
  },
);

/** A paused one keeps the Pods that it has. */
function isMet(object: Deployment): boolean {
  return hasReplicas(object, object.spec.paused ? Infinity : 0);
}
