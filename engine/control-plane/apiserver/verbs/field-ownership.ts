// Updates managedFields on writes. An object has managedFields only after a
// server-side apply, so writes to other objects skip this work after one check.
// Upstream: managerOrUserAgent in apiserver/pkg/endpoints/handlers/create.go,
// fieldmanager/equality.go.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import type { Writer } from '../managed-fields/ownable-fields.ts';
import type { Registry, Target } from './registry.ts';

/** Applies a configuration to `live`, or builds a new object from it if `live`
 *  is undefined. */
export function applied(
  registry: Registry,
  target: Target,
  config: unknown,
  live?: ApiObject,
): ApiObject {
  const { fieldManager } = registry;
  const { force = false } = target.options;
  return fieldManager.apply(writerOf(registry, target), live, config, force);
}

/** Returns `next` with the client recorded as the owner of the changed fields,
 *  if the object tracks managedFields. */
export function recorded(
  registry: Registry,
  target: Target,
  next: ApiObject,
  live: ApiObject,
): ApiObject {
  const { fieldManager } = registry;
  const isKept = hasRecord(live) || hasRecord(next);
  if (!isKept) return next;
  return fieldManager.update(writerOf(registry, target), live, next);
}

export function hasRecord({ metadata }: ApiObject): boolean {
  return metadata.managedFields !== undefined;
}

/** Describes the client behind a write. If the request has no fieldManager
 *  option, the manager name is the user name up to the first slash. */
function writerOf(
  { clock }: Registry,
  { kind: { resource }, subresource, options, user }: Target,
): Writer {
  const manager = options.fieldManager || user.split('/')[0]!;
  return { resource, subresource, manager, date: clock.date() };
}
