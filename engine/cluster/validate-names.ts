// Names by which hosts ask for objects. For a wrong one there is never an
// object, and whoever expects none would go on as if all were well.

import type { Key } from '../machinery/api/meta.ts';
import {
  groupResource, resourceCalled, RESOURCES, resourceOfWord,
} from '../machinery/api/resource.ts';

/** Throws an Error that names the right ones, if nothing of this name is
 *  stored. Groups that Kubernetes lacks may still be defined. */
export function checkResource(name: string): void {
  if (resourceCalled(name) !== undefined) return;
  const [, group = ''] = /^[^.]+\.(.+\..+)$/.exec(name) ?? [];
  if (group !== '' && RESOURCES.every((each) => each.group !== group)) return;
  const meant = resourceOfWord(name);
  const known = meant === undefined ? RESOURCES : [meant];
  throw new Error(`expected ${known.map(groupResource).join(', ')}, found "${
    name}"`);
}

/** Throws an Error that names a right key, 'default/web' or 'node-1', if this
 *  one lacks a namespace, or has one though the resource has none. */
export function checkKey(resource: string, key: Key): void {
  const { namespaced = key.includes('/') } = resourceCalled(resource) ?? {};
  if (key.includes('/') === namespaced) return;
  const right = namespaced ? `default/${key}` : key.replace(/.*\//, '');
  throw new Error(`expected a key of ${resource} such as ${right}, found "${
    key}"`);
}
