// The LimitRanger admission plugin. It applies a namespace's LimitRanges to
// containers, Pods and PVCs: first it fills in defaults, then it enforces the
// minimum and maximum.
// Upstream: plugin/pkg/admission/limitranger. The messages match upstream's.

import { copyOf } from '../../../kernel/copy.ts';
import type { ApiObject, ResourceList } from '../../../machinery/api/meta.ts';
import { podRequests } from '../../../machinery/api/pods.ts';
import type { Amounts } from '../../../machinery/api/pods.ts';
import { milliValue } from '../../../machinery/api/quantity.ts';
import { limitranges, persistentvolumeclaims, pods }
  from '../../../machinery/api/resource.ts';
import { amountText as text, podLimits }
  from '../../../machinery/api/quota-usage.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { ordered } from '../schema/index.ts';
import { refuse } from './request.ts';
import type { AdmissionReads, AdmissionRequest, Plugin } from './request.ts';

const ANNOTATION = 'kubernetes.io/limit-ranger';

export const limitRanger: Plugin = { mutate: giveLimits, check: checkLimits };

function itemsOf(
  { namespace, subresource }: AdmissionRequest,
  reads: AdmissionReads,
  type: string,
): readonly v1.LimitRangeItem[] {
  if (namespace === undefined || subresource !== undefined) return [];
  return reads.list(limitranges, namespace)
    .flatMap((range) => (range as v1.LimitRange).spec.limits ?? [])
    .filter((item) => item.type === type);
}

/** Applies the namespace's default requests and limits to a new Pod's
 *  containers. */
function giveLimits(
  object: ApiObject,
  request: AdmissionRequest,
  reads: AdmissionReads,
): ApiObject {
  const { resource, verb } = request;
  if (resource !== pods || verb !== 'create') return object;
  const pod = object as v1.Pod;
  const told: string[] = [];
  let { containers, initContainers } = pod.spec;
  for (const item of itemsOf(request, reads, 'Container')) {
    const given = (word: string) => (container: v1.Container): v1.Container =>
      withDefaults(container, item, word, told);
    containers = containers.map(given('container'));
    initContainers = initContainers?.map(given('init container'));
  }
  if (told.length === 0) return object;
  const annotations = {
    ...pod.metadata.annotations,
    [ANNOTATION]: `LimitRanger plugin set: ${told.join('; ')}`,
  };
  const given = copyOf(pod);
  given.metadata = ordered('ObjectMeta', pod.metadata, { annotations });
  given.spec = ordered('PodSpec', pod.spec, { containers, initContainers });
  return given;
}

function withDefaults(
  container: v1.Container,
  { default: limits = {}, defaultRequest: requests = {} }: v1.LimitRangeItem,
  word: string,
  told: string[],
): v1.Container {
  const { resources = {} } = container;
  const missing = (given: ResourceList, own: ResourceList = {}) =>
    Object.keys(given).filter((name) => own[name] === undefined).sort();
  const tell = (names: readonly string[], what: string): void => {
    if (names.length === 0) return;
    told.push(`${names.join(', ')} ${what} for ${word} ${container.name}`);
  };
  const all = [missing(requests, resources.requests),
    missing(limits, resources.limits)] as const;
  tell(all[0], 'request');
  tell(all[1], 'limit');
  if (all.flat().length === 0) return container;
  return ordered('Container', container, {
    resources: ordered('ResourceRequirements', resources, {
      limits: sorted({ ...limits, ...resources.limits }),
      requests: sorted({ ...requests, ...resources.requests }),
    }),
  });
}

function sorted(list: ResourceList): ResourceList | undefined {
  const all = Object.entries(list).sort(([a], [b]) => (a < b ? -1 : 1));
  return all.length === 0 ? undefined : Object.fromEntries(all);
}

/** Rejects a Pod or PVC whose requests or limits violate a LimitRange. */
function checkLimits(
  request: AdmissionRequest,
  reads: AdmissionReads,
  object: ApiObject | undefined,
): void {
  const { resource, verb } = request;
  if (object === undefined || verb === 'delete') return;
  const wrong: string[] = [];
  if (resource === pods && verb === 'create') {
    const pod = object as v1.Pod;
    const { containers, initContainers = [] } = pod.spec;
    for (const item of itemsOf(request, reads, 'Container')) {
      for (const { resources } of [...containers, ...initContainers]) {
        wrong.push(...judged(item, amounts(resources?.requests),
          amounts(resources?.limits)));
      }
    }
    for (const item of itemsOf(request, reads, 'Pod')) {
      wrong.push(...judged(item, podRequests(pod), podLimits(pod)));
    }
  } else if (resource === persistentvolumeclaims) {
    const { resources } = (object as v1.PersistentVolumeClaim).spec;
    const asked = amounts(resources?.requests);
    for (const item of itemsOf(request, reads, 'PersistentVolumeClaim')) {
      wrong.push(...judged(item, asked));
    }
  }
  if (wrong.length === 0) return;
  throw refuse({ ...request, object }, wrong.length === 1
    ? wrong[0]! : `[${wrong.join(', ')}]`);
}

function amounts(list: ResourceList = {}): Amounts {
  return Object.fromEntries(Object.entries(list)
    .map(([name, quantity]) => [name, milliValue(quantity)]));
}

/** Returns upstream's error message for each violated bound. `limits` is
 *  undefined for a PVC. */
function judged(
  { type, min = {}, max = {}, maxLimitRequestRatio = {} }: v1.LimitRangeItem,
  requests: Amounts,
  limits?: Amounts,
): readonly string[] {
  const all = (
    bounds: ResourceList,
    judge: (name: string, bound: string) => string | undefined,
  ) => Object.entries(bounds).flatMap((each) => judge(...each) ?? []);
  return [
    ...all(min, (name, bound) => {
      const least = milliValue(bound);
      const says = `minimum ${name} usage per ${type} is ${bound}`;
      const [asked, most = Infinity] = [requests[name], limits?.[name]];
      if (asked === undefined) return `${says}.  No request is specified`;
      if (asked < least) return `${says}, but request is ${text(name, asked)}`;
      return most < least
        ? `${says}, but limit is ${text(name, most)}` : undefined;
    }),
    ...all(max, (name, bound) => {
      const greatest = milliValue(bound);
      const says = `maximum ${name} usage per ${type} is ${bound}`;
      const [asked = 0, most] = [requests[name], limits?.[name]];
      if (limits !== undefined) {
        if (most === undefined) return `${says}.  No limit is specified`;
        if (most > greatest) return `${says}, but limit is ${text(name, most)}`;
      }
      return asked > greatest
        ? `${says}, but request is ${text(name, asked)}` : undefined;
    }),
    ...all(maxLimitRequestRatio, (name, bound) => {
      const says = `${name} max limit to request ratio per ${type} is ${bound}`;
      const [asked = 0, most = 0] = [requests[name], limits?.[name]];
      if (asked === 0) {
        return `${says}, but no request is specified or request is 0`;
      }
      if (most === 0) return `${says}, but no limit is specified or limit is 0`;
      const ratio = most / asked;
      return ratio > milliValue(bound) / 1_000
        ? `${says}, but provided ratio is ${ratio.toFixed(6)}` : undefined;
    }),
  ];
}
