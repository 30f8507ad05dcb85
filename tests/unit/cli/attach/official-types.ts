// Compile-time check that our client's object types are compatible with those
// of the official JavaScript client.

import type * as official from '@kubernetes/client-node';
import type { Client, ResourceClient } from '#engine';

/** The JSON form of a class of the official client: each Date becomes a
 *  string. */
type Json<T> = T extends Date ? string | null
  : T extends readonly (infer Item)[] ? readonly Json<Item>[]
    : T extends object ? { readonly [K in keyof T]: Json<T[K]> } : T;

/** Our type, with `any` in place of the fields that we leave as `unknown`. */
type Told<T> = T extends string ? string
  : T extends readonly (infer Item)[] ? readonly Told<Item>[]
    : T extends object
      ? { readonly [K in keyof T]: unknown extends T[K] ? any : Told<T[K]> }
      : T;

/** The object type that a resource client returns from `get` and accepts in
 *  `update`. */
type Of<R extends keyof Client> =
  Client[R] extends ResourceClient<infer T> ? T : never;
type Fits<R extends keyof Client, Theirs> =
  [Of<R>] extends [never] ? 'no client of objects'
    : Told<Of<R>> extends Json<Theirs> ? true : 'does not fit';
type Holds<Claim extends true> = Claim;

/** Fails to compile if any of our types does not fit the official one. */
export type Fitting = [
  Holds<Fits<'nodes', official.V1Node>>,
  Holds<Fits<'pods', official.V1Pod>>,
  Holds<Fits<'leases', official.V1Lease>>,
  Holds<Fits<'namespaces', official.V1Namespace>>,
  Holds<Fits<'configMaps', official.V1ConfigMap>>,
  Holds<Fits<'services', official.V1Service>>,
  Holds<Fits<'endpoints', official.V1Endpoints>>,
  Holds<Fits<'endpointSlices', official.V1EndpointSlice>>,
  Holds<Fits<'serviceAccounts', official.V1ServiceAccount>>,
  Holds<Fits<'replicaSets', official.V1ReplicaSet>>,
  Holds<Fits<'deployments', official.V1Deployment>>,
  Holds<Fits<'priorityClasses', official.V1PriorityClass>>,
];

/** Proves that the check catches a mismatch. */
// @ts-expect-error A Pod is no node.
export type Misfit = Holds<Fits<'pods', official.V1Node>>;

/** Fails to compile when a resource client is added, as a reminder to extend
 *  the list above. */
export const CLIENTS: Readonly<Record<
  Exclude<keyof Client, 'resource' | 'request' | 'events'>, true
>> = {
  nodes: true, pods: true, leases: true, namespaces: true, configMaps: true,
  services: true, endpoints: true, endpointSlices: true,
  serviceAccounts: true, replicaSets: true, deployments: true,
  priorityClasses: true,
};
