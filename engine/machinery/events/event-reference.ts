// What both kinds of recorders say about the object of an Event.
// Upstream: client-go/tools/reference. Same.

import type { ApiObject } from '../api/meta.ts';
import type * as v1 from '../api/v1.ts';

export function referenceTo(
  about: ApiObject,
  fieldPath?: string,
): v1.ObjectReference {
  const { kind, apiVersion, metadata } = about;
  const { namespace, name, uid, resourceVersion } = metadata;
  const whole = namespace === undefined
    ? { kind, name, uid, apiVersion, resourceVersion }
    : { kind, namespace, name, uid, apiVersion, resourceVersion };
  return fieldPath === undefined ? whole : { ...whole, fieldPath };
}

/** Events about what is cluster-scoped are in `default`. */
export function eventNamespace(about: ApiObject): string {
  return about.metadata.namespace ?? 'default';
}
