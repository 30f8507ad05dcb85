// Deletes and recreates an object, for `apply --force` and `replace --force`.
// Upstream: kubectl/pkg/cmd/apply/patcher.go and kubectl/pkg/cmd/replace. The
// steps match kubectl's, except that this version waits for the deletion in the
// same way as `kubectl delete`.

import type { Process } from '../../kernel/process.ts';
import { isNotFound } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { deleteTarget, deletionIn } from '../deletion.ts';
import { UsageError } from '../errors.ts';
import { durationIn } from '../flag-values.ts';
import type { Invocation } from '../invocation.ts';
import type { Manifest } from '../manifests.ts';
import { placeOf } from '../requests.ts';
import { createObject, readObject } from '../write-objects.ts';

const LOOK_MS = 1000;

export function* replaceByForce(
  invocation: Invocation,
  manifest: Manifest,
  query: Readonly<Record<string, string | undefined>>,
): Process<ApiObject> {
  yield* deleteWhole(invocation, manifest);
  return yield* createObject(invocation, manifest, query);
}

/** Deletes an object, waits until it is gone, and returns whether it existed.
 *  Throws a UsageError after --timeout, which is unlimited by default. */
export function* deleteWhole(
  invocation: Invocation,
  manifest: Manifest,
  deletion = deletionIn(invocation.args),
): Process<boolean> {
  const { args, clock } = invocation;
  const { resource, object } = manifest;
  const { name = '' } = placeOf(resource, object);
  const limitMs = durationIn(args, 'timeout', 0) || Infinity;
  const end = clock.now() + limitMs;
  let isThere = false;
  try {
    const target = { resource, name, key: keyOf(object) };
    yield* deleteTarget(invocation, target, deletion);
    isThere = true;
    while (clock.now() < end) {
      yield* readObject(invocation, manifest);
      yield* clock.sleep(Math.min(LOOK_MS, end - clock.now()));
    }
  } catch (error) {
    if (isNotFound(error)) return isThere;
    throw error;
  }
  throw new UsageError('context deadline exceeded');
}
