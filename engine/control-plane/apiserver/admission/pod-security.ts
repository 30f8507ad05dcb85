// The PodSecurity admission plugin. It rejects Pods that violate the security
// level set in their namespace's labels. A workload whose Pod template violates
// the level is admitted with a warning. Changing a namespace's level also gives
// a warning if existing Pods violate the new level. Namespaces without these
// labels are not checked.
// Upstream: k8s.io/pod-security-admission/admission. The messages match
// upstream's. There is no audit log here, so the `audit` mode reports nothing.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { controllerOf } from '../../../machinery/api/owners.ts';
import { namespaces, pods } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { invalid } from '../refusals.ts';
import { Place } from '../validation/place.ts';
import { BASELINE } from './pod-security-baseline.ts';
import type { Check, Finding, PodLike } from './pod-security-violation.ts';
import {
  checkPolicy, demandText, isStricter, minorOf, policyOf,
} from './pod-security-policy.ts';
import type { LevelVersion } from './pod-security-policy.ts';
import { RESTRICTED } from './pod-security-restricted.ts';
import { nameOf, refuse } from './request.ts';
import type { AdmissionReads, AdmissionRequest, Plugin } from './request.ts';

/** The Pod subresources that can change containers (undefined is the Pod
 *  itself). Requests to other subresources are not checked. */
const PARTS: readonly (string | undefined)[] = [
  undefined, 'ephemeralcontainers', 'resize',
];
/** Upstream checks at most this many existing Pods when a namespace gets a new
 *  level. */
const PODS_MAX = 3_000;

export const podSecurity: Plugin = {
  check(request, reads, object) {
    if (object === undefined) return;
    const { resource, namespace, subresource } = request;
    if (resource === namespaces) checkNamespace(request, reads, object);
    else if (resource === pods) checkPod(request, reads, object as v1.Pod);
    else if (request.warn !== undefined && namespace !== undefined
      && subresource === undefined) warnOfTemplate(request, reads, object);
  },
};

function checkPod(
  request: AdmissionRequest,
  reads: AdmissionReads,
  pod: v1.Pod,
): void {
  if (!PARTS.includes(request.subresource)) return;
  const policy = policyIn(request, reads);
  if (policy === undefined) return;
  const old = request.old as v1.Pod | undefined;
  if (old !== undefined && imagesOf(old) === imagesOf(pod)) return;
  const { enforce, warn } = policy;
  const found = findings(enforce, pod);
  if (found.length > 0) {
    throw refuse(request, `violates PodSecurity "${demandText(enforce)}": ${
      inWords(found)}`);
  }
  tell(request, warn, pod);
}

function policyIn(
  { namespace = '' }: AdmissionRequest,
  reads: AdmissionReads,
): ReturnType<typeof policyOf> {
  return policyOf(reads.get(namespaces, namespace)?.metadata.labels);
}

/** Serializes the names and images of a Pod's containers. An update cannot
 *  change anything else that Pod Security checks. */
function imagesOf({ spec }: v1.Pod): string {
  const { initContainers, containers, ephemeralContainers } = spec;
  return JSON.stringify([initContainers, containers, ephemeralContainers]
    .map((list) => list?.map(({ name, image }) => [name, image])));
}

function warnOfTemplate(
  request: AdmissionRequest,
  reads: AdmissionReads,
  object: ApiObject,
): void {
  const policy = policyIn(request, reads);
  if (policy === undefined) return;
  const template = templateOf(request, object);
  if (template !== undefined) tell(request, policy.warn, template);
}

/** Returns a workload's Pod template. Only the built-in `apps` and `batch`
 *  kinds are recognized. */
function templateOf(
  { resource: { group } }: AdmissionRequest,
  object: ApiObject,
): PodLike | undefined {
  if (group !== 'apps' && group !== 'batch') return undefined;
  const { spec } = object as ApiObject & { readonly spec?: {
    readonly template?: PodLike;
    readonly jobTemplate?: { readonly spec: { readonly template: PodLike } };
  } };
  return spec?.jobTemplate?.spec.template ?? spec?.template;
}

function tell(
  { warn }: AdmissionRequest,
  demand: LevelVersion,
  pod: PodLike,
): void {
  if (warn === undefined) return;
  const found = findings(demand, pod);
  if (found.length === 0) return;
  warn(`would violate PodSecurity "${demandText(demand)}": ${inWords(found)}`);
}

/** Lists the Pod's violations of a level, in the order of the level's
 *  checks. */
function findings(demand: LevelVersion, pod: PodLike): readonly Finding[] {
  if (demand.level === 'privileged') return [];
  const minor = minorOf(demand);
  const further = demand.level === 'restricted'
    ? RESTRICTED.filter((check) => ruleOf(check, minor) !== undefined) : [];
  const replaced = further.map(({ insteadOf }) => insteadOf);
  return [...BASELINE.filter(({ id }) => !replaced.includes(id)), ...further]
    .map((check) => ruleOf(check, minor)?.(pod))
    .filter((finding) => finding !== undefined);
}

/** Returns a check's rule for a Kubernetes minor version, or undefined if the
 *  check did not exist yet. */
function ruleOf({ since }: Check, minor: number): Check['since'][number]
  | undefined {
  const [latest] = Object.keys(since).map(Number)
    .filter((each) => each <= minor).sort((a, b) => b - a);
  return latest === undefined ? undefined : since[latest];
}

function inWords(found: readonly Finding[]): string {
  return found.map(({ reason, detail }) => `${reason} (${detail})`).join(', ');
}

// ---- namespaces ----

function checkNamespace(
  request: AdmissionRequest,
  reads: AdmissionReads,
  object: ApiObject,
): void {
  const { old, warn, resource, subresource } = request;
  if (subresource !== undefined) return;
  const { labels } = object.metadata;
  if (labels === old?.metadata.labels) return;
  const root = new Place('', []);
  checkPolicy(labels, root);
  const before = new Place('', []);
  checkPolicy(old?.metadata.labels, before);
  const isNew = JSON.stringify(root.causes) !== JSON.stringify(before.causes);
  if (root.causes.length > 0 && isNew) {
    throw invalid(resource, nameOf(request), root.causes);
  }
  const next = policyOf(labels)?.enforce;
  if (old === undefined || warn === undefined || next === undefined) return;
  const last = policyOf(old.metadata.labels)?.enforce;
  if (last !== undefined && last.version === next.version
    && !isStricter(next, last)) return;
  warnOfPods(next, reads.list(pods, object.metadata.name) as v1.Pod[], {
    namespace: object.metadata.name, warn,
  });
}

/** Warns about existing Pods that violate a new level. Pods with the same
 *  violations share one warning. */
function warnOfPods(
  demand: LevelVersion,
  all: readonly v1.Pod[],
  { namespace, warn }: {
    readonly namespace: string;
    readonly warn: (text: string) => void;
  },
): void {
  const names = new Map<string, string[]>();
  const looked = varied(all).slice(0, PODS_MAX);
  for (const pod of looked) {
    const found = findings(demand, pod);
    if (found.length === 0) continue;
    const text = found.map(({ reason }) => reason).join(', ');
    names.set(text, [...names.get(text) ?? [], pod.metadata.name]);
  }
  if (looked.length < all.length) {
    warn(`new PodSecurity enforce level only checked against the first ${
      looked.length} of ${all.length} existing pods`);
  }
  if (names.size === 0) return;
  warn(`existing pods in namespace "${namespace}" violate the new PodSecurity `
    + `enforce level "${demandText(demand)}"`);
  const texts = [...names].map(([text, [first, ...others]]) =>
    `${[first, ...others].sort()[0]}${others.length === 0 ? '' : ` (and ${
      others.length} other pod${others.length === 1 ? '' : 's'})`}: ${text}`);
  texts.sort().forEach(warn);
}

/** Reorders Pods so that one Pod per controller comes first. The remaining Pods
 *  of a controller are likely to be identical to that one. */
function varied(all: readonly v1.Pod[]): readonly v1.Pod[] {
  const seen = new Set<string>();
  const later: v1.Pod[] = [];
  const first = all.filter((pod) => {
    const uid = controllerOf(pod)?.uid;
    if (uid === undefined || !seen.has(uid)) {
      if (uid !== undefined) seen.add(uid);
      return true;
    }
    later.push(pod);
    return false;
  });
  return [...first, ...later];
}
