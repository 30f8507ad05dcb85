// Builds the Service for `kubectl expose`.
// Upstream: kubectl/pkg/cmd/expose createService and pkg/polymorphichelpers.
// The object and error messages match kubectl's.

import type { ApiObject, LabelSelector, Protocol }
  from '../../machinery/api/meta.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import { podSelectorOf } from '../../machinery/api/selectors.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { flagOf } from '../arguments.ts';
import type { Arguments } from '../arguments.ts';
import { UsageError } from '../errors.ts';
import { intOrString, labelsIn } from '../flag-values.ts';

export interface Exposable extends ApiObject {
  readonly spec: v1.PodSpec & {
    readonly selector?: LabelSelector | Labels;
    readonly ports?: readonly v1.ServicePort[];
    readonly template?: { readonly spec?: v1.PodSpec };
  };
}

type Labels = Readonly<Record<string, string>>;

const KINDS = [
  'Deployment', 'Pod', 'ReplicaSet', 'ReplicationController', 'Service',
];
/** The longest name that a Service may have. */
const NAME_MAX = 63;

export function serviceFor(
  args: Arguments,
  { kind, group }: Resource,
  object: Exposable,
): object {
  if (!KINDS.includes(kind)) {
    const type = group === '' ? kind : `${kind}.${group}`;
    throw new UsageError(`cannot expose a ${type}`);
  }
  const { metadata } = object;
  const type = flagOf(args, 'type') || undefined;
  const clusterIP = flagOf(args, 'cluster-ip') || undefined;
  const externalIP = flagOf(args, 'external-ip') || undefined;
  const balancerIP = flagOf(args, 'load-balancer-ip') || undefined;
  const sessionAffinity = flagOf(args, 'session-affinity') || undefined;
  if (!['None', 'ClientIP', undefined].includes(sessionAffinity)) {
    throw new UsageError(`unknown session affinity: ${sessionAffinity}`);
  }
  const given = flagOf(args, 'labels');
  const labels = given ? labelsIn(given) : metadata.labels;
  const selector = flagOf(args, 'selector');
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: flagOf(args, 'name') || metadata.name.slice(0, NAME_MAX),
      ...(labels && { labels }),
    },
    spec: {
      ports: portsFor(args, object, clusterIP === 'None'),
      selector: selector ? labelsIn(selector) : selectorOf(kind, object),
      ...(clusterIP && { clusterIP }),
      ...(externalIP && { externalIPs: [externalIP] }),
      ...(type && { type }),
      ...(type === 'LoadBalancer' && balancerIP
        && { loadBalancerIP: balancerIP }),
      ...(sessionAffinity && { sessionAffinity }),
    },
    status: { loadBalancer: {} },
  };
}

function selectorOf(kind: string, object: Exposable): Labels {
  const { matchLabels, matchExpressions } = podSelectorOf(object) ?? {};
  if (matchExpressions !== undefined) {
    throw unselectable("couldn't convert expressions - "
      + `"${JSON.stringify(matchExpressions)}" to map-based selector format`);
  }
  const own = kind === 'Pod' ? object.metadata.labels : matchLabels;
  if (own !== undefined && Object.keys(own).length > 0) return own;
  throw unselectable(kind === 'Pod'
    ? 'the pod has no labels and cannot be exposed'
    : kind === 'Service' ? 'the service has no pod selector set'
      : 'invalid deployment: no selectors, therefore cannot be exposed');
}

function unselectable(why: string): UsageError {
  return new UsageError("couldn't retrieve selectors via --selector flag or "
    + `introspection: ${why}`);
}

/** Maps each of an object's port numbers to its protocols. */
type Ports = ReadonlyMap<number, readonly Protocol[]>;

function portsIn({ spec }: Exposable): Ports {
  const pod = spec.template?.spec ?? spec;
  const all = spec.ports?.map(({ port, protocol }) => ({ port, protocol }))
    ?? (pod.containers ?? []).flatMap(({ ports = [] }) =>
      ports.map(({ containerPort: port, protocol }) => ({ port, protocol })));
  const found = new Map<number, Protocol[]>();
  for (const { port, protocol = 'TCP' } of all) {
    const known = found.get(port) ?? [];
    if (!known.includes(protocol)) found.set(port, [...known, protocol]);
  }
  return found;
}

function portsFor(
  args: Arguments,
  object: Exposable,
  isHeadless: boolean,
): readonly object[] {
  const found = portsIn(object);
  const asked = flagOf(args, 'port') || undefined;
  const numbers = asked?.split(',').map(portNumber) ?? [...found.keys()];
  if (numbers.length === 0 && !isHeadless) {
    throw new UsageError("couldn't find port via --port flag or introspection");
  }
  const protocol = flagOf(args, 'protocol') as Protocol | undefined;
  const target = flagOf(args, 'target-port') || undefined;
  return numbers.flatMap((port, i) => {
    const protocols = protocol ? [protocol] : found.get(port) ?? ['TCP'];
    const targetPort = target === undefined ? port : intOrString(target);
    const name = `port-${i + 1}`;
    return protocols.map((one) => ({
      ...(protocols.length > 1 ? { name: `${name}-${one.toLowerCase()}` }
        : numbers.length > 1 && { name }),
      port, protocol: one, targetPort,
    }));
  });
}

function portNumber(text: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  throw new UsageError(`strconv.Atoi: parsing "${text}": invalid syntax`);
}
