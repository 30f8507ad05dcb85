// Traits shared by the kinds that maintain `spec.replicas` Pods: Deployments,
// ReplicaSets, ReplicationControllers and StatefulSets.

import type { ApiObject } from './meta.ts';

interface Observed extends ApiObject {
  readonly status: { readonly observedGeneration?: number };
}

interface Replicated extends Observed {
  readonly spec: { readonly replicas?: number };
  readonly status: Observed['status'] & {
    readonly replicas?: number;
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
  };
}

/** The path to the Pod spec in an object that has a Pod template. */
export const TEMPLATE_SPEC = ['spec', 'template', 'spec'] as const;

/** Whether the controller has observed the latest spec, so that the status
 *  reflects it. */
export function isObserved({ metadata, status }: Observed): boolean {
  return (status.observedGeneration ?? 0) >= (metadata.generation ?? 0);
}

/** Whether the object has exactly the desired number of Pods, all of them
 *  ready, and at most `old` of them from an older template. */
export function hasReplicas(object: Replicated, old = 0): boolean {
  const { spec: { replicas: wanted = 1 }, status } = object;
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = status;
  return isObserved(object) && replicas === wanted && readyReplicas === wanted
    && updatedReplicas + old >= wanted;
}

/** Formats the ready count, such as '2 of 3 ready'. */
export function readyReplicas({ spec, status }: Replicated): string {
  return `${status.readyReplicas ?? 0} of ${spec.replicas ?? 1} ready`;
}

/** The traits of ReplicaSets and ReplicationControllers, which do not replace
 *  their Pods when the template changes. */
export const ONE_TEMPLATE = {
  categories: ['all'],
  podSpec: TEMPLATE_SPEC,
  progress: readyReplicas,
  workload: {
    isMet: (object: Replicated): boolean => hasReplicas(object, Infinity),
    isScaled: true, isSpread: true,
  },
} as const;
