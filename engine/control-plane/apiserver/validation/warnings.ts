// Warnings that the API server returns for objects that it still accepts.
// Upstream: pkg/api/pod/warnings.go and pkg/api/node/util.go. The messages and
// their order match upstream's. Warnings about long-removed annotations and
// volume types are omitted.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { dnsLabel } from '../../../machinery/api/names.ts';
import { canonicalQuantity, milliValue }
  from '../../../machinery/api/quantity.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { isRecord } from './decode.ts';

/** Kinds whose name becomes the prefix of their Pods' names. */
const NAMING = /^(CronJob|Deployment|Job|ReplicaSet|ReplicationController)$/;

/** Warns if a new workload's name is not a DNS label, because it ends up in Pod
 *  hostnames. */
export function warningsOfName(
  { kind, metadata: { name } }: ApiObject,
): readonly string[] {
  const wrong = NAMING.test(kind) ? dnsLabel(name) : [];
  return wrong.length === 0 ? [] : ['metadata.name: this is used in Pod names '
    + 'and hostnames, which can result in surprising behavior; a DNS label is '
    + `recommended: [${wrong.join(' ')}]`];
}

/** Returns the warnings for an object's Pod spec. Each starts with a field
 *  path. */
export function warningsOf(object: ApiObject): readonly string[] {
  const found: string[] = [];
  const [path, spec] = podSpecIn(object);
  if (spec === undefined) return found;
  const warn = (at: string, text: string): void => {
    found.push(`${path}.${at}: ${text}`);
  };
  warnOfLabels(spec, warn);
  for (const list of ['initContainers', 'containers'] as const) {
    spec[list]?.forEach((container, index) =>
      warnOfContainer(container, `${list}[${index}]`, warn));
  }
  warnOfPorts(spec, path, warn);
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    warn('terminationGracePeriodSeconds', 'must be >= 0; negative values are '
      + 'invalid and will be treated as 1');
  }
  warnOfAffinity(spec.affinity, warn);
  return found;
}

type Warn = (at: string, text: string) => void;

/** Finds the Pod spec of a Pod or of a workload's template, and returns it with
 *  its field path. */
function podSpecIn(
  object: ApiObject,
): readonly [string, v1.PodSpec | undefined] {
  let path = 'spec';
  let { spec } = object as ApiObject & { readonly spec?: unknown };
  while (isRecord(spec) && !Array.isArray(spec['containers'])) {
    const step = ['template', 'jobTemplate'].find((key) =>
      isRecord((spec as Readonly<Record<string, unknown>>)[key]));
    if (step === undefined) return [path, undefined];
    path += `.${step}.spec`;
    ({ spec } = spec[step] as { readonly spec?: unknown });
  }
  return [path, isRecord(spec) ? spec as unknown as v1.PodSpec : undefined];
}

const OLD_LABELS: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch':
    'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os':
    'deprecated since v1.14; use "kubernetes.io/os" instead',
  'beta.kubernetes.io/instance-type':
    'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'failure-domain.beta.kubernetes.io/region':
    'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone':
    'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
};

const NO_POD = 'a null labelSelector results in matching no pod';

function warnOfLabels(spec: v1.PodSpec, warn: Warn): void {
  for (const key of Object.keys(spec.nodeSelector ?? {})) {
    const text = oldLabel(key);
    if (text !== undefined) warn(`nodeSelector[${key}]`, text);
  }
  spec.topologySpreadConstraints?.forEach((constraint, index) => {
    const at = `topologySpreadConstraints[${index}]`;
    const { topologyKey: key, labelSelector } = constraint;
    const text = oldLabel(key);
    if (text !== undefined) warn(`${at}.topologyKey`, `${key} is ${text}`);
    if (labelSelector === undefined) warn(`${at}.labelSelector`, NO_POD);
  });
}

function oldLabel(key: string): string | undefined {
  return Object.hasOwn(OLD_LABELS, key) ? OLD_LABELS[key] : undefined;
}

const BYTES = ['memory', 'ephemeral-storage'];

function warnOfContainer(
  { env = [], resources = {} }: v1.Container,
  at: string,
  warn: Warn,
): void {
  for (const name of BYTES) {
    for (const kind of ['limits', 'requests'] as const) {
      const amount = resources[kind]?.[name];
      if (amount === undefined || milliValue(amount) % 1000 === 0) continue;
      warn(`${at}.resources.${kind}[${name}]`, 'fractional byte value '
        + `"${canonicalQuantity(amount)}" is invalid, must be an integer`);
    }
  }
  const seen = new Set<string>();
  env.forEach(({ name, value = '', valueFrom }, index) => {
    const isBuiltOn = valueFrom === undefined && value !== `$(${name})`
      && value.includes(`$(${name})`);
    if (seen.has(name) && !isBuiltOn) {
      warn(`${at}.env[${index}]`, `hides previous definition of "${name}", `
        + 'which may be dropped when using apply');
    }
    seen.add(name);
  });
}

/** Warns about duplicate or overlapping container ports within a Pod. */
function warnOfPorts(
  { initContainers = [], containers }: v1.PodSpec,
  path: string,
  warn: Warn,
): void {
  const seen: { readonly at: string; readonly port: v1.ContainerPort }[] = [];
  const names = new Map<string, string>();
  const told: (readonly [string, string])[] = [];
  const visit = (list: string) =>
    ({ ports = [] }: v1.Container, index: number): void =>
      ports.forEach((port, place) => {
        const at = `${list}[${index}].ports[${place}]`;
        for (const other of seen) {
          const how = clash(port, other.port);
          if (how === undefined) continue;
          warn(at, `${how} port definition with ${path}.${other.at}`);
        }
        seen.push({ at, port });
        const { name } = port;
        if (name === undefined) return;
        const first = names.get(name);
        if (first === undefined) names.set(name, `${path}.${at}`);
        else {
          told.push([at, `duplicate port name "${name}" with ${first}, `
            + 'services and probes that select ports by name will use '
            + first]);
        }
      });
  initContainers.forEach(visit('initContainers'));
  containers.forEach(visit('containers'));
  for (const [at, text] of told) warn(at, text);
}

function clash(
  a: v1.ContainerPort,
  b: v1.ContainerPort,
): string | undefined {
  if (a.containerPort !== b.containerPort || a.protocol !== b.protocol) {
    return undefined;
  }
  const isSameIP = (a.hostIP ?? '') === (b.hostIP ?? '');
  const isSamePort = (a.hostPort ?? 0) === (b.hostPort ?? 0);
  if (isSameIP && isSamePort) return 'duplicate';
  if (!a.hostPort || !b.hostPort) return 'overlapping';
  return isSamePort && (!a.hostIP || !b.hostIP)
    ? 'dangerously ambiguous' : undefined;
}

function warnOfAffinity(affinity: v1.Affinity | undefined, warn: Warn): void {
  for (const kind of ['podAffinity', 'podAntiAffinity'] as const) {
    const at = `affinity.${kind}`;
    const {
      requiredDuringSchedulingIgnoredDuringExecution: required = [],
      preferredDuringSchedulingIgnoredDuringExecution: preferred = [],
    } = affinity?.[kind] ?? {};
    required.forEach(({ labelSelector }, index) => {
      if (labelSelector !== undefined) return;
      warn(`${at}.requiredDuringSchedulingIgnoredDuringExecution[${index
      }].labelSelector`, NO_POD);
    });
    preferred.forEach(({ podAffinityTerm }, index) => {
      if (podAffinityTerm.labelSelector !== undefined) return;
      warn(`${at}.preferredDuringSchedulingIgnoredDuringExecution[${index
      }].podAffinityTerm.labelSelector`, NO_POD);
    });
  }
}
