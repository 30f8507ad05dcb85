// Words on the card of an object: its kind and name, and the two or three facts
// that decide what comes next.
import { fitted } from '../../../engine/entry/drawing.ts';
import {
  conditionOf, groupResource, isFinished, isTerminating, keyOf, readyStatus,
  RESOURCES,
} from '../../../engine/index.ts';
import type {
  ApiObject, EndpointSlice, Resource, v1,
} from '../../../engine/index.ts';
import type { Card, Written } from './figure.ts';
import { podsText } from './names.ts';

export const SLICES = 'endpointslices.discovery.k8s.io';
export const CONFIG_MAPS = 'configmaps';
/** Letters of a ConfigMap's key or value that its card has room for. */
const ENTRY_MAX = 14;
const KINDS: ReadonlyMap<string, Resource> = new Map(
  RESOURCES.map((kind) => [groupResource(kind), kind]));
/** Waiting for these reasons is what every new container does. */
const EXPECTED = new Set(['ContainerCreating', 'PodInitializing']);

/** 'ferry/web', and 'web' in the default namespace. */
export function shortKey(key: string): string {
  return key.replace(/^default\//, '');
}

/** Finds a container that waits for a reason nobody hopes for. */
function stuckContainer({ status }: v1.Pod): v1.ContainerStatus | undefined {
  const inits = status?.initContainerStatuses ?? [];
  return [...inits, ...status?.containerStatuses ?? []].find(({ state }) => {
    const reason = state?.waiting?.reason;
    return reason !== undefined && !EXPECTED.has(reason);
  });
}

/** Sums up what is written about a Pod's containers. */
function containersText(pod: v1.Pod): string {
  const { spec, status } = pod;
  const inits = status?.initContainerStatuses ?? [];
  const apps = status?.containerStatuses ?? [];
  const isOne = inits.length + apps.length === 1;
  const stuck = stuckContainer(pod);
  if (stuck) {
    const { reason = '' } = stuck.state!.waiting!;
    return isOne ? reason : `${stuck.name}: ${reason}`;
  }
  const running = apps.filter(({ state }) => state?.running);
  if (running.length > 0) {
    // Controllers that miss a node take back the readiness of its Pods, not
    // that of their containers.
    const isTakenBack = conditionOf(pod, 'Ready')?.status === 'False'
      && apps.every((each) => each.ready);
    if (isTakenBack) return 'not ready';
    const ready = apps.filter((each) => each.ready).length;
    return `${ready} of ${spec.containers.length} ${
      ready === 1 ? 'is' : 'are'} ready`;
  }
  const over = apps.find(({ state }) => state?.terminated);
  if (over) {
    const { exitCode } = over.state!.terminated!;
    const name = isOne ? '' : `${over.name} `;
    return exitCode === 0 ? `${name}has ended`
      : `${name}failed with ${exitCode}`;
  }
  const last = inits.findLast(({ state }) => (
    state?.terminated ?? state?.running));
  if (last === undefined) return '';
  return `${last.name} ${last.state?.running ? 'runs' : 'has ended'}`;
}

function podCard(pod: v1.Pod): Omit<Card, 'kind' | 'resource'> {
  const { spec, status } = pod;
  const { nodeName } = spec;
  const containers = containersText(pod);
  const refused = conditionOf(pod, 'PodScheduled')?.status === 'False';
  const expected = status?.nominatedNodeName;
  const nobody = expected !== undefined ? `soon ${expected}`
    : refused ? 'none takes it' : 'nobody yet';
  const fields: Written[] = [
    ['Pod', shortKey(keyOf(pod))],
    ['node', nodeName ?? nobody],
    ['phase', status?.phase ?? 'Pending'],
  ];
  if (isTerminating(pod)) fields.push(['', 'has to end']);
  else if (containers !== '' && !isFinished(pod)) {
    fields.push(['containers', containers]);
  } else if (status?.reason) fields.push(['because', status.reason]);
  return {
    fields,
    ...(nodeName === undefined ? { isWaiting: true } : { node: nodeName }),
    ...(status?.phase === 'Failed' || stuckContainer(pod) !== undefined
      ? { isTrouble: true } : {}),
  };
}

const READY: Readonly<Record<string, string>> = {
  True: 'Ready', False: 'NotReady', Unknown: 'Unknown',
};

export const CLOUD_TAINTS = 'node.cloudprovider.kubernetes.io/';

/** Names a node's taints. Beside one of the cloud the others are only counted,
 *  so that a phone has room for it. */
function marksOf({ spec }: v1.Node): string {
  const keys = [...new Set((spec.taints ?? []).map(({ key }) => (
    key.replace('node.kubernetes.io/', ''))))];
  const own = keys.find((key) => key.startsWith(CLOUD_TAINTS));
  if (own === undefined) return keys.join(', ');
  return own.slice(CLOUD_TAINTS.length)
    + (keys.length > 1 ? ` +${keys.length - 1}` : '');
}

function nodeCard(node: v1.Node): Omit<Card, 'kind' | 'resource'> {
  const { name } = node.metadata;
  const ready = readyStatus(node) ?? 'False';
  const marks = marksOf(node);
  const sendsAway = (node.spec.taints ?? [])
    .some(({ effect }) => effect === 'NoExecute');
  return {
    node: name,
    fields: [
      ['node', name], ['', READY[ready] ?? ready],
      ...marks === '' ? [] : [['marked', marks] as const],
      ...sendsAway ? [['', 'Pods have to leave'] as const] : [],
    ],
    ...(ready === 'True' ? {} : { isTrouble: true }),
  };
}

function sliceCard(slice: EndpointSlice): Omit<Card, 'kind' | 'resource'> {
  const { labels } = slice.metadata;
  const ready = (slice.endpoints ?? []).filter(({ conditions }) => (
    conditions.ready !== false));
  return {
    fields: [
      ['Service', labels?.['kubernetes.io/service-name'] ?? ''],
      ['requests go to', podsText(ready.length)],
    ],
  };
}

export const PENDING = '<pending>';

/** Finds the address outside of a LoadBalancer Service; undefined for one of
 *  another type. */
export function addressOf({ spec, status }: v1.Service): string | undefined {
  if (spec.type !== 'LoadBalancer') return undefined;
  const [first] = status?.loadBalancer?.ingress ?? [];
  return first?.ip ?? first?.hostname ?? PENDING;
}

function serviceCard(service: v1.Service): Omit<Card, 'kind' | 'resource'> {
  const name: Written = ['Service', shortKey(keyOf(service))];
  const address = addressOf(service);
  if (address === undefined) return { fields: [name] };
  const port = service.spec.ports?.[0]?.nodePort ?? 'none';
  return { fields: [name, ['node port', String(port)], ['address', address]] };
}

/** Kinds that lie on the counter as long as they are there. */
export function staysOnCounter(resource: string): boolean {
  return resource === 'pods' || resource === 'nodes' || resource === SLICES
    || KINDS.get(resource)?.workload !== undefined;
}

/** Shows the first entry, and the number that its last write was given. */
function configMapCard(map: v1.ConfigMap): Omit<Card, 'kind' | 'resource'> {
  const entries = Object.entries(map.data ?? {}).slice(0, 1)
    .map(([name, value]): Written => (
      [fitted(name, ENTRY_MAX), fitted(value, ENTRY_MAX)]));
  return {
    fields: [
      ['ConfigMap', shortKey(keyOf(map))], ...entries,
      ['resourceVersion', map.metadata.resourceVersion],
    ],
  };
}

function fieldsOf(resource: string, object: ApiObject) {
  switch (resource) {
    case 'pods': return podCard(object as v1.Pod);
    case 'nodes': return nodeCard(object as v1.Node);
    case 'services': return serviceCard(object as v1.Service);
    case CONFIG_MAPS: return configMapCard(object as v1.ConfigMap);
    case SLICES: return sliceCard(object as EndpointSlice);
    case 'events':
    case 'events.events.k8s.io': {
      const { reason = '', regarding, involvedObject } = object as ApiObject
        & v1.Event & { readonly regarding?: { readonly name?: string } };
      const about = (regarding ?? involvedObject)?.name ?? '';
      return { fields: [['Event', reason], ['about', about]] as const };
    }
    case 'leases.coordination.k8s.io': return {
      fields: [['Lease', object.metadata.name], ['renewed', 'now']] as const,
    };
    default: {
      const kind = KINDS.get(resource);
      const progress = kind?.progress?.(object) ?? '';
      const name: Written
        = [kind?.kind ?? object.kind, shortKey(keyOf(object))];
      return {
        fields: progress === '' ? [name] : [name, ['has', progress] as const],
      };
    }
  }
}

export function cardOf(resource: string, object: ApiObject): Card {
  return { kind: 'card', resource, ...fieldsOf(resource, object) };
}
