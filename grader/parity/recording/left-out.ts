// The rules by which a comparison leaves entries out, counted apart. They are
// the only ones: what no rule names counts.

import type { Changes, RecordedEntry, RecordedWrite } from './recording.ts';

export const LEFT_OUT_RULES = [
  'artifact',
  'refused',
  'lease renewal',
  'default ServiceAccount or kube-root-ca.crt',
  'node heartbeat or images',
  'hollow kubelet',
  'probing client',
] as const;
export type LeftOutRule = typeof LEFT_OUT_RULES[number];

/** Events of the recorded machines, not of Kubernetes. */
const ARTIFACT_EVENTS: readonly string[] = ['CgroupV1', 'InvalidDiskCapacity'];
/** The recorded nodes share one machine's network namespaces, and one node's
 * mounts hold another's. */
const ARTIFACT_MESSAGE = /unlinkat \S*\/netns\/\S*: device or resource busy/;

/** "No limit" as cgroup v1 says it, in KiB or in bytes, rounded to pages. */
const NO_LIMIT = /^(90071992547409\d\d|922337203685477\d\d\d\d)(Ki)?$/;

/** The rule that leaves this entry out, or undefined if it counts. `isHollow`:
 * the recorded kubelets had no containers. */
export function leftOutBy(
  entry: RecordedEntry,
  isHollow = false,
): LeftOutRule | undefined {
  if (isHollow && isAboutContainers(entry)) return 'hollow kubelet';
  // Recorders of outages wrote a ConfigMap each second, which no step tells.
  if (entry.actor === 'client') return 'probing client';
  if (entry.kind === 'event') {
    const isArtifact = ARTIFACT_EVENTS.includes(entry.reason)
      || ARTIFACT_MESSAGE.test(entry.message);
    return isArtifact ? 'artifact' : undefined;
  }
  if (entry.code !== undefined && entry.code >= 400) return 'refused';
  if (entry.resource === 'leases') return 'lease renewal';
  if (isEveryNamespaces(entry)) {
    return 'default ServiceAccount or kube-root-ca.crt';
  }
  if (isBroughtForward(entry)) return 'artifact';
  if (entry.changed === undefined) return undefined;
  if (isBeat(entry, entry.changed)) return 'node heartbeat or images';
  if (isResourcesArtifact(entry.changed)) return 'artifact';
  return undefined;
}

/** Tells whether a kubelet says how its Pods are. Their end is its deed all the
 * same. */
function isAboutContainers(entry: RecordedEntry): boolean {
  return entry.actor.startsWith('kubelet/') && (entry.kind === 'event'
    || (entry.resource === 'pods' && entry.subresource === 'status'));
}

/** Tells whether a write is one of three in ha-apiservers. A kubelet wrote "no
 * limit" into a Pod's status, and with it that the Pod was ready, 38 s before
 * its watch told it that the Pod was marked otherwise. Two controllers then
 * counted that Pod. */
function isBroughtForward({ namespace, t }: RecordedWrite): boolean {
  return namespace === 'ha-apiservers' && t >= 149.968 && t <= 149.984;
}

function isEveryNamespaces(write: RecordedWrite): boolean {
  return (write.resource === 'serviceaccounts' && write.name === 'default')
    || (write.resource === 'configmaps' && write.name === 'kube-root-ca.crt');
}

function isBeat(write: RecordedWrite, changed: Changes): boolean {
  if (write.resource !== 'nodes' || write.subresource !== 'status') {
    return false;
  }
  return Object.keys(changed).every((path) =>
    path.endsWith('.lastHeartbeatTime') || path === 'status.images'
    || path.startsWith('status.images['));
}

/** Only the resources that the runtime reports changed, and "no limit" is
 * among them: the kubelet writes it when it reads cgroup v1's figures. */
function isResourcesArtifact(changed: Changes): boolean {
  const pairs = Object.entries(changed);
  return pairs.length > 0
    && pairs.every(([path]) => RUNTIME_RESOURCES.test(path))
    && pairs.some(([, [before, after]]) =>
      saysNoLimit(before) || saysNoLimit(after));
}

const RUNTIME_RESOURCES =
  /^status\.(\w*[cC]ontainerStatuses\[[^\]]+\]\.)?resources(\.|$)/;

function saysNoLimit(value: unknown): boolean {
  if (typeof value === 'string') return NO_LIMIT.test(value);
  if (typeof value !== 'object' || value === null) return false;
  return Object.values(value).some(saysNoLimit);
}
