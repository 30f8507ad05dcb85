// Which controllers there are, by the names under which they write.
// Upstream: cmd/kube-controller-manager/app/controllermanager.go. Different:
// each has informers and a process of its own, so that each can be replaced.

import type { Resource } from '../../machinery/api/resource.ts';
import type { Component } from '../../machinery/contract/component.ts';
import { deploymentController } from './deployment/deployment.ts';
import { endpointSliceController } from './endpoints/endpoint-slice.ts';
import { endpointsController } from './endpoints/endpoints.ts';
import { garbageCollector } from './garbage/garbage-collector.ts';
import { namespaceController } from './namespace/namespace.ts';
import { nodeLifecycleController } from './node/node-lifecycle.ts';
import { podGarbageCollector } from './node/pod-gc.ts';
import { replicaSetController } from './replicaset/replicaset.ts';
import { rootCACertificatePublisher }
  from './namespace/root-ca-cert-publisher.ts';
import { serviceAccountController } from './namespace/service-account.ts';
import { taintEvictionController } from './node/taint-eviction.ts';

/** `served`: the kinds that the API server has, as its discovery would say. */
export function controllers(
  served: readonly Resource[],
): Readonly<Record<string, Component>> {
  return {
    'deployment-controller': deploymentController,
    'replicaset-controller': replicaSetController,
    'node-lifecycle-controller': nodeLifecycleController,
    'taint-eviction-controller': taintEvictionController,
    'pod-garbage-collector': podGarbageCollector,
    'generic-garbage-collector': garbageCollector(served),
    'namespace-controller': namespaceController(served),
    'endpoint-controller': endpointsController,
    'endpointslice-controller': endpointSliceController,
    'service-account-controller': serviceAccountController,
    'root-ca-cert-publisher': rootCACertificatePublisher,
  };
}
