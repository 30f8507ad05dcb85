// The RuntimeClass admission plugin. It copies the overhead and scheduling
// constraints of a RuntimeClass into each Pod that names it.
// Upstream: plugin/pkg/admission/runtimeclass.

import type { ApiObject, ResourceList } from '../../../machinery/api/meta.ts';
import type { RuntimeClass } from '../../../machinery/api/nodev1.ts';
import { compareQuantities } from '../../../machinery/api/quantity.ts';
import { pods, runtimeclasses } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { ordered } from '../schema/index.ts';
import { refuse, withSpec } from './request.ts';
import type { AdmissionReads, AdmissionRequest, Plugin } from './request.ts';

export const runtimeClassAdmission: Plugin = {
  mutateLast: applyClass, check: checkOverhead,
};

const OTHER_OVERHEAD = "pod rejected: Pod's Overhead doesn't match "
  + "RuntimeClass's defined Overhead";

function isNewPod({ resource, verb, subresource }: AdmissionRequest): boolean {
  return resource === pods && verb === 'create' && subresource === undefined;
}

/** Returns the Pod's RuntimeClass, or undefined if it names none. Rejects the
 *  Pod if the class does not exist. */
function classOf(
  { spec: { runtimeClassName: name } }: v1.Pod,
  request: AdmissionRequest,
  reads: AdmissionReads,
): RuntimeClass | undefined {
  if (name === undefined) return undefined;
  const found = reads.get(runtimeclasses, name) as RuntimeClass | undefined;
  if (found !== undefined) return found;
  throw refuse(request, `pod rejected: RuntimeClass "${name}" not found`);
}

function applyClass(
  object: ApiObject,
  request: AdmissionRequest,
  reads: AdmissionReads,
): ApiObject {
  if (!isNewPod(request)) return object;
  const pod = object as v1.Pod;
  const found = classOf(pod, request, reads);
  if (found === undefined) return object;
  const { overhead: given, nodeSelector, tolerations } = pod.spec;
  const { overhead, scheduling } = found;
  if (overhead !== undefined && given !== undefined
    && !areEqual(overhead.podFixed, given)) {
    throw refuse(request, OTHER_OVERHEAD);
  }
  const changes: Partial<v1.PodSpec> = {
    ...overhead?.podFixed && { overhead: overhead.podFixed },
    ...scheduling?.nodeSelector && {
      nodeSelector: merged(scheduling.nodeSelector, nodeSelector, request),
    },
    ...scheduling?.tolerations && {
      tolerations: withAll(scheduling.tolerations, tolerations),
    },
  };
  return withSpec(pod, ordered('PodSpec', pod.spec, changes));
}

function merged(
  asked: Readonly<Record<string, string>>,
  given: Readonly<Record<string, string>> = {},
  request: AdmissionRequest,
): Readonly<Record<string, string>> {
  for (const key of Object.keys(asked)) {
    const other = given[key];
    if (other === undefined || other === asked[key]) continue;
    throw refuse(request, 'conflict: runtimeClass.scheduling.nodeSelector'
      + `[${key}] = ${asked[key]}; pod.spec.nodeSelector[${key}] = ${other}`);
  }
  return { ...given, ...asked };
}

/** Merges tolerations: first the RuntimeClass's, then those of the Pod that
 *  have a different key or effect. */
function withAll(
  asked: readonly v1.Toleration[],
  given: readonly v1.Toleration[] = [],
): readonly v1.Toleration[] {
  return [...asked, ...given.filter(({ key, effect }) =>
    !asked.some((each) => each.key === key && each.effect === effect))];
}

/** Rejects a Pod whose overhead differs from its RuntimeClass's, because only
 *  the class may set the overhead. */
function checkOverhead(
  request: AdmissionRequest,
  reads: AdmissionReads,
  object: ApiObject | undefined,
): void {
  if (!isNewPod(request)) return;
  const pod = object as v1.Pod;
  const overhead = classOf(pod, request, reads)?.overhead;
  if (overhead !== undefined) {
    if (areEqual(overhead.podFixed, pod.spec.overhead)) return;
    throw refuse(request, OTHER_OVERHEAD);
  }
  if (pod.spec.overhead === undefined) return;
  throw refuse(request, 'pod rejected: Pod Overhead set without corresponding '
    + 'RuntimeClass defined Overhead');
}

function areEqual(a: ResourceList = {}, b: ResourceList = {}): boolean {
  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) =>
    b[name] !== undefined && compareQuantities(a[name]!, b[name]) === 0);
}
