// Builds the Services and EndpointSlices for test cases, and describes them in
// messages.

import type { discoveryv1, v1 } from '#engine';
import type { Arguments } from '../driver.ts';

type Slice = discoveryv1.EndpointSlice;
type Endpoint = discoveryv1.Endpoint;
type Conditions = discoveryv1.EndpointConditions;

export const SERVICE_NAME = 'kubernetes.io/service-name';
export const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';

/** The endpoint conditions for the four states of a Pod. */
export const READY = { ready: true, serving: true, terminating: false };
export const UNREADY = { ready: false, serving: false, terminating: false };
export const DRAINING = { ready: false, serving: true, terminating: true };
export const STOPPED = { ready: false, serving: false, terminating: true };

/** Also allows null and undefined fields, which an API server may send. */
type Loose<T> = { readonly [K in keyof T]?: T[K] | null | undefined };

/** Builds a Service. `key` is a name such as 'web', or 'ferry/web' with a
 *  namespace. */
export function service(
  key: string, spec: Loose<v1.Service['spec']> = {},
): v1.Service {
  const { namespace, name } = metaOf(key);
  return {
    apiVersion: 'v1', kind: 'Service', metadata: { namespace, name },
    spec: withProtocols({
      type: 'ClusterIP', clusterIP: '10.96.0.20', selector: { app: name },
      ports: [{ port: 80, targetPort: 8080 }],
      internalTrafficPolicy: 'Cluster', ...spec,
    }),
    status: {},
  } as v1.Service;
}

/** Builds an EndpointSlice for the Service `key`. If `key` is '', the slice has
 *  no labels. */
export function slice(
  key: string, endpoints: readonly Endpoint[] | null | undefined,
  more: Loose<Slice> = {},
): Slice {
  const { namespace, name } = metaOf(key);
  const labels = name === '' ? undefined : { [SERVICE_NAME]: name };
  return withProtocols({
    apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice',
    metadata: present({ namespace, name: name || 'web', labels }),
    addressType: 'IPv4', endpoints,
    ports: [{ name: '', port: 8080 }], ...more,
  }) as Slice;
}

/** Builds the endpoint with this number, counted from 0. If `node` is '', the
 *  endpoint has no nodeName. */
export function endpoint(
  number: number, conditions: Conditions = READY, node = 'node-2',
): Endpoint {
  return {
    addresses: [`10.244.1.${number + 1}`], conditions,
    ...node === '' ? {} : { nodeName: node },
  };
}

function metaOf(key: string): { namespace: string; name: string } {
  const [name = '', namespace = 'default'] = key.split('/').reverse();
  return { namespace, name };
}

/** Gives each port a protocol, as the API server does. */
function withProtocols(
  fields: Loose<{ ports: readonly object[] }> & Record<string, unknown>,
): object {
  const { ports } = fields;
  return present({
    ...fields,
    ports: ports && ports.map((port) => ({ protocol: 'TCP', ...port })),
  });
}

function present(fields: object): object {
  return Object.fromEntries(Object.entries(fields)
    .filter(([, value]) => value !== undefined));
}

/** Describes everything in a test case that the result may depend on. */
export function describeCase({ services, slices, on }: Arguments): string {
  const hasNodes = services.some(({ spec }) =>
    [spec.internalTrafficPolicy, spec.externalTrafficPolicy].includes('Local'))
    || slices.some(({ endpoints }) =>
      endpoints?.some(({ nodeName }) => nodeName === on));
  return [
    ...hasNodes ? [`you are on ${on}`] : [],
    ...services.length === 0 ? ['no Service'] : services.map(describeService),
    ...slices.length === 0 ? ['no slice']
      : slices.map((each) => describeSlice(each, hasNodes)),
  ].join('; ');
}

function nameIn(namespace: string | undefined, name: string): string {
  return namespace === 'default' ? name : `${namespace}/${name}`;
}

function describeService({ metadata, spec }: v1.Service): string {
  const ports = spec.ports?.map(({ name, port, protocol, targetPort }) =>
    `port ${name ? `${name}=` : ''}${port}${protocol === 'UDP' ? '/UDP' : ''}${
      targetPort === 8080 ? '' : ` with targetPort ${targetPort}`}`);
  return [
    `Service ${nameIn(metadata.namespace, metadata.name)} ${
      spec.clusterIP ? `at ${spec.clusterIP}` : 'without clusterIP'}`,
    ...ports ?? [lackOf('ports', spec.ports)],
    ...spec.type === 'ClusterIP' ? [] : [`type ${spec.type}`],
    ...metadata.deletionTimestamp ? ['being deleted'] : [],
    ...spec.selector === undefined ? ['no selector'] : [],
    ...spec.sessionAffinity === 'ClientIP' ? ['sessionAffinity ClientIP'] : [],
    ...spec.publishNotReadyAddresses ? ['publishNotReadyAddresses'] : [],
    ...(['internalTrafficPolicy', 'externalTrafficPolicy'] as const)
      .filter((policy) => spec[policy] === 'Local')
      .map((policy) => `${policy} Local`),
  ].join(', ');
}

/** How many of a slice's endpoints a message lists. */
const LISTED_MAX = 4;

function describeSlice(
  { metadata, addressType, ports, endpoints }: Slice, hasNodes: boolean,
): string {
  const owner = metadata.labels?.[SERVICE_NAME];
  const manager = metadata.labels?.[MANAGED_BY];
  const told = (endpoints ?? []).slice(0, LISTED_MAX).map((each) =>
    `${each.addresses.join('+')}${
      each.targetRef ? ` of Pod ${each.targetRef.name}` : ''}${
      hasNodes ? ` on ${each.nodeName ?? 'no node'}` : ''} (${
      describeConditions(each.conditions)})`);
  const more = (endpoints?.length ?? 0) - told.length;
  return `${addressType === 'IPv4' ? '' : `${addressType} `}slice ${
    owner === undefined ? 'without labels'
      : `of ${nameIn(metadata.namespace, owner)}`}, ${
    metadata.deletionTimestamp ? 'being deleted, ' : ''}${
    manager === undefined ? '' : `managed by ${manager}, `}${
    ports?.map(({ name, port = 'without number' }) =>
      `port ${name ? `${name}=` : ''}${port}`).join(', ')
      || lackOf('ports', ports)}: ${
    told.join(', ') || lackOf('endpoints', endpoints)}${
    more > 0 ? ` and ${more} more` : ''}`;
}

function lackOf(field: string, list: unknown): string {
  return `${field} ${JSON.stringify(list) ?? 'absent'}`;
}

/** Returns 'ready' for an ordinary ready endpoint, and otherwise lists all
 *  three conditions. */
export function describeConditions(conditions: Conditions): string {
  const { ready, serving, terminating } = conditions;
  if (ready && serving && terminating === false) return 'ready';
  return (['ready', 'serving', 'terminating'] as const).map((name) =>
    (conditions[name] === undefined ? `${name} absent`
      : `${conditions[name] ? '' : 'not '}${name}`)).join(', ');
}
