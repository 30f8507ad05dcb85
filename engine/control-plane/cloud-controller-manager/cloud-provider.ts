// The interface between the cloud-controller-manager's controllers and a cloud
// provider.
// Upstream: InstancesV2, LoadBalancer and Routes of cloud-provider/cloud.go. In
// this simulator, the provider is not compiled in, but is called over the
// simulated network at the address `cloud`.

import type { Call } from '../../kernel/call.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Millis, NodeName } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { ComponentContext, Network }
  from '../../machinery/contract/component.ts';

/** The controller names, as used in the `--controllers` flag of the real
 *  cloud-controller-manager. */
export const CLOUD_LOOPS = [
  'cloud-node-controller', 'cloud-node-lifecycle-controller',
  'node-route-controller', 'service-lb-controller',
] as const;

export interface InstanceMetadata {
  readonly providerID: string;
  readonly instanceType: string;
  readonly zone: string;
  readonly region: string;
  readonly nodeAddresses: readonly v1.NodeAddress[];
}

export interface Route {
  readonly targetNode: NodeName;
  readonly destinationCIDR: string;
  /** True if the target machine no longer exists, so the route leads
   *  nowhere. */
  readonly blackhole?: true;
}

// #region contract
/** The cloud provider's API. Each call fails with an ApiError if the provider
 *  is unreachable, rejects it, or throttles it. */
export interface Cloud {
  /** Whether the node's machine exists. A stopped machine still exists. */
  instanceExists(node: v1.Node): Call<boolean>;
  instanceShutdown(node: v1.Node): Call<boolean>;
  instanceMetadata(node: v1.Node): Call<InstanceMetadata>;
  /** Whether the Service has a load balancer. */
  getLoadBalancer(service: v1.Service): Call<boolean>;
  /** Creates the Service's load balancer, or updates it. */
  ensureLoadBalancer(
    service: v1.Service, nodes: readonly NodeName[],
  ): Call<v1.LoadBalancerStatus>;
  updateLoadBalancer(
    service: v1.Service, nodes: readonly NodeName[],
  ): Call<null>;
  ensureLoadBalancerDeleted(service: v1.Service): Call<null>;
  listRoutes(): Call<readonly Route[]>;
  createRoute(route: Route): Call<null>;
  deleteRoute(route: Route): Call<null>;
}
// #endregion contract

export const CLOUD_METHODS: readonly (keyof Cloud)[] = [
  'instanceExists', 'instanceShutdown', 'instanceMetadata', 'getLoadBalancer',
  'ensureLoadBalancer', 'updateLoadBalancer', 'ensureLoadBalancerDeleted',
  'listRoutes', 'createRoute', 'deleteRoute',
];

export interface CloudContext extends ComponentContext {
  readonly cloud: Cloud;
}

/** A request sent to the cloud provider. `target` names the node or Service. */
export interface CloudRequest {
  readonly cloud: keyof Cloud;
  readonly target: string;
  readonly providerID?: string;
  readonly service?: v1.Service;
  readonly nodes?: readonly NodeName[];
  readonly route?: Route;
}

/** The timeouts for reads and for writes. Writes take a cloud provider far
 *  longer. Upstream sets no timeouts, so these model those of a provider's
 *  SDK. */
const QUESTION_MS: Millis = 10_000;
const ORDER_MS: Millis = 120_000;

export function cloudOver(network: Network): Cloud {
  const send = <T>(request: CloudRequest, timeoutMs: Millis): Call<T> =>
    network.call('cloud', request, { timeoutMs }) as Call<T>;
  const ofNode = <T>(cloud: keyof Cloud) => (node: v1.Node): Call<T> => send({
    cloud, target: node.metadata.name, providerID: node.spec.providerID ?? '',
  }, QUESTION_MS);
  const ofService = <T>(cloud: keyof Cloud, timeoutMs = ORDER_MS) =>
    (service: v1.Service, nodes: readonly NodeName[] = []): Call<T> =>
      send({ cloud, target: keyOf(service), service, nodes }, timeoutMs);
  const ofRoute = (cloud: keyof Cloud) => (route: Route): Call<null> =>
    send({ cloud, target: route.targetNode, route }, ORDER_MS);
  return {
    instanceExists: ofNode('instanceExists'),
    instanceShutdown: ofNode('instanceShutdown'),
    instanceMetadata: ofNode('instanceMetadata'),
    getLoadBalancer: ofService('getLoadBalancer', QUESTION_MS),
    ensureLoadBalancer: ofService('ensureLoadBalancer'),
    updateLoadBalancer: ofService('updateLoadBalancer'),
    ensureLoadBalancerDeleted: ofService('ensureLoadBalancerDeleted'),
    listRoutes: () => send({ cloud: 'listRoutes', target: '' }, QUESTION_MS),
    createRoute: ofRoute('createRoute'),
    deleteRoute: ofRoute('deleteRoute'),
  };
}
