// Updates references between objects when kustomize renames an object.
// Upstream: kustomize api/internal/konfig/builtinpluginconsts/namereference.go.
// Unlike upstream, a reference is recognized by its field name wherever it
// appears, rather than by a full path per kind.

import type { Json } from '../patches/json.ts';
import { changedMaps, kindOf, textAt } from './build-item.ts';
import type { BuildItem } from './build-item.ts';

/** Maps each reference field to the kind that it refers to. 'configMap.name'
 *  means the `name` field of any map under a `configMap` key. */
const FIELDS: Readonly<Record<string, string>> = {
  'configMap.name': 'ConfigMap',
  'configMapKeyRef.name': 'ConfigMap',
  'configMapRef.name': 'ConfigMap',
  'imagePullSecrets.name': 'Secret',
  'secret.name': 'Secret',
  'secret.secretName': 'Secret',
  'secretKeyRef.name': 'Secret',
  'secretRef.name': 'Secret',
  'secrets.name': 'Secret',
  'tls.secretName': 'Secret',
  'persistentVolumeClaim.claimName': 'PersistentVolumeClaim',
  'service.name': 'Service',
  'spec.priorityClassName': 'PriorityClass',
  'spec.serviceAccountName': 'ServiceAccount',
  'spec.serviceName': 'Service',
  'spec.storageClassName': 'StorageClass',
  'spec.volumeName': 'PersistentVolume',
};

/** References that have their own `kind` field. */
const WITH_KIND = ['roleRef', 'scaleTargetRef', 'subjects'];

/** Cluster-scoped kinds, which objects in any namespace can refer to. */
const CLUSTER_WIDE = [
  'ClusterRole', 'PersistentVolume', 'PriorityClass', 'StorageClass',
];

type Find = (
  kind: string, name: string, space?: string,
) => BuildItem | undefined;

export function withReferences(
  items: readonly BuildItem[],
): readonly BuildItem[] {
  const known = new Map<string, BuildItem>();
  const keyOf = (item: BuildItem, name: string): string =>
    `${kindOf(item)}/${spaceOf(item)}/${name}`;
  // If one object's current name is another object's former name, the current
  // name wins.
  for (const item of items) {
    for (const name of item.names) {
      const key = keyOf(item, name);
      if (!known.has(key)) known.set(key, item);
    }
  }
  for (const item of items) known.set(keyOf(item, item.names.at(-1)!), item);
  return items.map((item) => {
    const find: Find = (kind, name, space = spaceOf(item)) =>
      known.get(`${kind}/${CLUSTER_WIDE.includes(kind) ? '' : space}/${name}`);
    const object = changedMaps(item.object, '', (map, at) =>
      (at === 'metadata' ? map : referring(map, at, find))) as Json;
    return { ...item, object };
  });
}

function spaceOf({ object }: BuildItem): string {
  return textAt(object, 'metadata', 'namespace');
}

function referring(map: Json, at: string, find: Find): Json {
  const changes: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(map)) {
    const kind = FIELDS[`${at}.${key}`];
    const found = kind === undefined ? undefined : find(kind, String(value));
    if (found !== undefined) changes[key] = found.names.at(-1);
  }
  if (WITH_KIND.includes(at)) {
    const space = textAt(map, 'namespace');
    const found = find(textAt(map, 'kind'), textAt(map, 'name'),
      space === '' ? undefined : space);
    if (found !== undefined) {
      changes['name'] = found.names.at(-1);
      if (at === 'subjects' && spaceOf(found) !== '') {
        changes['namespace'] = spaceOf(found);
      }
    }
  }
  return Object.keys(changes).length === 0 ? map : { ...map, ...changes };
}
