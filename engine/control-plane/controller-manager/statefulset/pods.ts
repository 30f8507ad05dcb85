// Builds the Pods and PVCs of a StatefulSet, and parses their ordinals.
// Upstream: pkg/controller/statefulset/stateful_set_utils.go.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import type { New } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { podFrom } from '../pod-control.ts';
import { POD_HASH } from '../revisions.ts';

/** Returns the ordinal at the end of a Pod's name, or -1 if there is none. */
export function ordinalOf({ metadata: { name } }: v1.Pod): number {
  return Number(/-(\d+)$/.exec(name)?.[1] ?? -1);
}

/** Returns the StatefulSet's ordinals as a half-open range [start, end). */
export function rangeOf(
  { spec: { replicas = 1, ordinals } }: appsv1.StatefulSet,
): readonly [number, number] {
  const start = ordinals?.start ?? 0;
  return [start, start + replicas];
}

export function isInRange(set: appsv1.StatefulSet, pod: v1.Pod): boolean {
  const [start, end] = rangeOf(set);
  const ordinal = ordinalOf(pod);
  return ordinal >= start && ordinal < end;
}

/** Builds the Pod with this ordinal from a revision's template. */
export function podFor(
  set: appsv1.StatefulSet,
  ordinal: number,
  revision: appsv1.ControllerRevision,
): New<v1.Pod> {
  const { name: owner } = set.metadata;
  const name = `${owner}-${ordinal}`;
  const { spec: { template } } = revision.data as
    { readonly spec: { readonly template: v1.PodTemplateSpec } };
  const { metadata, spec } = podFrom(set, template);
  const claims = (set.spec.volumeClaimTemplates ?? []).map((claim) => ({
    name: claim.metadata.name,
    persistentVolumeClaim: { claimName: claimNameOf(claim, name) },
  }));
  const isOther = ({ name: volume }: v1.Volume): boolean =>
    !claims.some((claim) => claim.name === volume);
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      ...metadata, name,
      labels: {
        ...metadata.labels,
        'apps.kubernetes.io/pod-index': String(ordinal),
        [POD_HASH]: revision.metadata.name,
        'statefulset.kubernetes.io/pod-name': name,
      },
    },
    spec: {
      ...spec,
      hostname: name,
      ...set.spec.serviceName && { subdomain: set.spec.serviceName },
      ...claims.length > 0
        && { volumes: [...claims, ...(spec.volumes ?? []).filter(isOther)] },
    },
  };
}

function claimNameOf(claim: v1.PersistentVolumeClaim, pod: string): string {
  return `${claim.metadata.name}-${pod}`;
}

export function claimsFor(
  { metadata: { namespace }, spec }: appsv1.StatefulSet,
  pod: string,
): readonly New<v1.PersistentVolumeClaim>[] {
  return (spec.volumeClaimTemplates ?? []).map((claim) => ({
    apiVersion: 'v1', kind: 'PersistentVolumeClaim',
    metadata: {
      name: claimNameOf(claim, pod), namespace: namespace!,
      labels: { ...claim.metadata.labels, ...spec.selector.matchLabels },
      ...claim.metadata.annotations !== undefined
        && { annotations: claim.metadata.annotations },
    },
    spec: claim.spec,
  }));
}
