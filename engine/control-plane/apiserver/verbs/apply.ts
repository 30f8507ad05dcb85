// The server-side apply verb: a patch that creates the object if it does not
// exist.
// Upstream: apiserver/pkg/endpoints/handlers/patch.go. The steps and errors
// match upstream's.

import type { Process } from '../../../kernel/process.ts';
import { isAlreadyExists, isNotFound } from '../../../machinery/api/errors.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { applied } from './field-ownership.ts';
import { conflict } from '../refusals.ts';
import type { Registry, Target } from './registry.ts';
import { checkName, createNamed, patch } from './update.ts';

/** Handles an apply patch. If two clients race to create the object, the loser
 *  retries and patches the winner's object. */
export function* apply(
  registry: Registry,
  target: Target,
  config: unknown,
): Process<ApiObject> {
  for (;;) {
    try {
      return yield* patch(registry, target, 'apply', config);
    } catch (error) {
      const mayCreate = target.subresource === undefined && isNotFound(error);
      if (!mayCreate) throw error;
    }
    const object = newObject(registry, target, config);
    try {
      return yield* createNamed(registry, target, object);
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
    }
  }
}

function newObject(
  registry: Registry,
  target: Target,
  config: unknown,
): ApiObject {
  const object = applied(registry, target, config);
  const { uid } = object.metadata;
  const { kind: { resource }, name } = target;
  if (uid) {
    throw conflict(resource, name, 'uid mismatch: the provided object '
      + `specified uid ${uid}, and no existing object was found`);
  }
  checkName(target, object);
  // As in upstream, ignore a resourceVersion when the apply creates the object.
  return { ...object, metadata: { ...object.metadata, resourceVersion: '' } };
}
