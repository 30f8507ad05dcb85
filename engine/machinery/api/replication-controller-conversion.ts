// Converts between ReplicationControllers and ReplicaSets, as if they were two
// versions of one kind.
// Upstream: pkg/apis/core/v1/conversion.go. Here, the converted ReplicaSet
// keeps its original `kind`, which owner references and Events need.

import type * as appsv1 from './appsv1.ts';
import { podSelectorOf } from './selectors.ts';
import type * as v1 from './v1.ts';

/** Caches conversions, so that the same ReplicationController always yields the
 *  same object and callers can compare the results by identity. */
const made = new WeakMap<v1.ReplicationController, appsv1.ReplicaSet>();

export function asReplicaSet(
  object: v1.ReplicationController,
): appsv1.ReplicaSet {
  let set = made.get(object);
  if (set === undefined) {
    const spec = { ...object.spec, selector: podSelectorOf(object) };
    set = { ...object, spec } as appsv1.ReplicaSet;
    made.set(object, set);
  }
  return set;
}

export function asReplicationController(
  set: appsv1.ReplicaSet,
): v1.ReplicationController {
  const { matchLabels = {} } = set.spec.selector;
  return { ...set, spec: { ...set.spec, selector: matchLabels } };
}
