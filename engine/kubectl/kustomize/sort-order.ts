// Sorts kustomize output into apply order, so that a Namespace, for example,
// comes before the objects in it.
// Upstream: the legacy sort order in kustomize kyaml/resid/gvk.go.

import type { Json } from '../patches/json.ts';
import { textAt } from './build-item.ts';

/** Kinds that come first, as in upstream's fixed list. All others come last. */
const FIRST = [
  'Namespace', 'ResourceQuota', 'StorageClass', 'CustomResourceDefinition',
  'ServiceAccount', 'PodSecurityPolicy', 'Role', 'ClusterRole', 'RoleBinding',
  'ClusterRoleBinding', 'ConfigMap', 'Secret', 'Endpoints', 'Service',
  'LimitRange', 'PriorityClass', 'PersistentVolume', 'PersistentVolumeClaim',
  'Deployment', 'StatefulSet', 'CronJob', 'PodDisruptionBudget',
];

export function inOrder(objects: readonly Json[]): readonly Json[] {
  const ranked = objects.map((object) => {
    const kind = textAt(object, 'kind');
    const rank = FIRST.includes(kind) ? FIRST.indexOf(kind) : FIRST.length;
    const [version = '', group = ''] = textAt(object, 'apiVersion').split('/')
      .reverse();
    const { metadata } = object;
    // '~' sorts after letters, so objects without a group or namespace come
    // last.
    const text = [group || '~', version, kind,
      textAt(metadata, 'namespace') || '~', textAt(metadata, 'name')]
      .join('\n');
    return { object, rank, text };
  });
  return ranked
    .sort((a, b) => a.rank - b.rank || (a.text < b.text ? -1 : 1))
    .map(({ object }) => object);
}
