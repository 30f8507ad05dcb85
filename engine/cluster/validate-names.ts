// Validates the resource names and keys that callers use to look up objects. A
// misspelled name would match nothing, so a check that expects no objects would
// pass by accident.

import type { Key } from '../machinery/api/meta.ts';
import {
  groupResource, resourceCalled, RESOURCES, resourceOfWord,
} from '../machinery/api/resource.ts';

/** Throws an error that lists the valid names if the resource is unknown. Names
 *  in other API groups are accepted, because a CRD may define them later. */
export function checkResource(name: string): void {
  if (resourceCalled(name) !== undefined) return;
  const [, group = ''] = /^[^.]+\.(.+\..+)$/.exec(name) ?? [];
  if (group !== '' && RESOURCES.every((each) => each.group !== group)) return;
  const meant = resourceOfWord(name);
  const known = meant === undefined ? RESOURCES : [meant];
  throw new Error(`expected ${known.map(groupResource).join(', ')}, found "${
    name}"`);
}

/** Throws if a namespaced resource's key has no namespace, or if a
 *  cluster-scoped resource's key has one. The error suggests a key such as
 *  'default/web' or 'node-1'. */
export function checkKey(resource: string, key: Key): void {
  const { namespaced = key.includes('/') } = resourceCalled(resource) ?? {};
  if (key.includes('/') === namespaced) return;
  const right = namespaced ? `default/${key}` : key.replace(/.*\//, '');
  throw new Error(`expected a key of ${resource} such as ${right}, found "${
    key}"`);
}
