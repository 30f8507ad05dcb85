// The types of node.k8s.io/v1. Import them as a namespace, as in Go: `import
// type * as nodev1 from '…/api/nodev1.ts'`.
// Upstream: api/node/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { ApiObject, ResourceList } from './meta.ts';
import type { Toleration } from './pod-spec.ts';

/** Selects the container runtime handler that runs a Pod. */
export interface RuntimeClass extends ApiObject {
  readonly handler: string;
  readonly overhead?: Overhead;
  readonly scheduling?: Scheduling;
}

/** The resources that a Pod of this class uses in addition to its
 *  containers. */
export interface Overhead {
  readonly podFixed?: ResourceList;
}

/** Restricts Pods to the nodes that support the handler. */
export interface Scheduling {
  readonly nodeSelector?: Readonly<Record<string, string>>;
  readonly tolerations?: readonly Toleration[];
}

export const runtimeclasses = defineResource<RuntimeClass>(
  'node.k8s.io/v1', 'RuntimeClass', { namespaced: false },
);
