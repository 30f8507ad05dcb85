// Derives the resources that a CustomResourceDefinition adds to a cluster.
// Upstream: the discovery controller of apiextensions-apiserver.

import type { CustomResourceDefinition } from './apiextensionsv1.ts';
import type { Resource } from './resource.ts';

/** Returns one resource for each served version, or none until the definition
 *  is Established. */
export function resourcesOf(
  { spec, status }: CustomResourceDefinition,
): readonly Resource[] {
  const isEstablished = (status.conditions ?? []).some((condition) =>
    condition.type === 'Established' && condition.status === 'True');
  if (!isEstablished) return [];
  return spec.versions.filter(({ served }) => served)
    .map(({ name }) => customResource(spec, status.acceptedNames, name));
}

export function customResource(
  { group, scope }: CustomResourceDefinition['spec'],
  names: CustomResourceDefinition['status']['acceptedNames'],
  version: string,
): Resource & { readonly isCustom: true } {
  return {
    group,
    version,
    resource: names.plural,
    kind: names.kind,
    singular: names.singular ?? names.kind.toLowerCase(),
    shortNames: names.shortNames ?? [],
    namespaced: scope === 'Namespaced',
    isCustom: true,
    ...(names.categories && { categories: names.categories }),
  };
}

/** Ranks an API version, where lower is preferred: v2 comes before v1, then
 *  v1beta1, and alpha versions come last. */
export function versionRank(version: string): number {
  const [, major = '0', stage = '', minor = '0'] =
    /v(\d+)(alpha|beta)?(\d*)$/.exec(version) ?? [];
  const rank = ['', 'beta', 'alpha'].indexOf(stage);
  return rank * 1e6 - Number(major) * 1e3 - Number(minor);
}
