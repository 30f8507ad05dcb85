// Lets kubectl switch from client-side to server-side apply without conflicts.
// The server-side apply takes over the fields that the
// last-applied-configuration annotation lists.
// Upstream: managedfields/internal/lastapplied{manager,updater}.go, and
// client-go/util/csaupgrade, which kubectl calls. This file reaches the same
// result in a single step.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { LAST_APPLIED } from '../../../machinery/api/well-known.ts';
import { isRecord } from '../validation/decode.ts';
import { changesBetween } from './compare.ts';
import { difference, isEmptySet, union } from './field-set.ts';
import type { FieldSet } from './field-set.ts';
import { fieldsOf } from './to-field-set.ts';
import type { Owners } from './owners.ts';
import type { Shape } from './merge-schema.ts';

const KUBECTL = 'kubectl';
/** The manager names under which a client-side apply may have been recorded. */
const FORMER = [KUBECTL, 'kubectl-client-side-apply', 'before-first-apply'];

/** Returns the fields that kubectl's last client-side apply set and that have
 *  not changed since. Also removes those fields from the managers listed in
 *  FORMER. Returns an empty set unless `manager` is kubectl. */
export function adopted(
  manager: string,
  live: ApiObject | undefined,
  owners: Owners,
  shape: Shape,
): FieldSet {
  const text = live?.metadata.annotations?.[LAST_APPLIED];
  if (manager !== KUBECTL || text === undefined) return {};
  const config = parsed(text);
  const { set, complaints } = fieldsOf(config, shape);
  if (complaints.length > 0) return {};
  const { set: changed, removed } = changesBetween(config, live, shape);
  const own = difference(set, union(changed, removed));
  for (const [id, owner] of owners) {
    const isFormer = owner.operation === 'Update'
      && owner.subresource === undefined && FORMER.includes(owner.manager);
    if (!isFormer) continue;
    const left = difference(owner.set, own);
    if (isEmptySet(left)) owners.delete(id);
    else owners.set(id, { ...owner, set: left });
  }
  return own;
}

/** For an apply by kubectl, updates the last-applied-configuration annotation
 *  if the object has one. */
export function noted(
  manager: string,
  object: ApiObject,
  config: unknown,
): ApiObject {
  const { annotations } = object.metadata;
  if (manager !== KUBECTL || annotations?.[LAST_APPLIED] === undefined) {
    return object;
  }
  const text = `${JSON.stringify(config, (name, value: unknown) => {
    if (name === LAST_APPLIED) return undefined;
    return isRecord(value)
      ? Object.fromEntries(Object.entries(value).sort()) : value;
  })}\n`;
  return {
    ...object,
    metadata: {
      ...object.metadata, annotations: { ...annotations, [LAST_APPLIED]: text },
    },
  };
}

/** Parses the annotation. Any client may have written it, so invalid JSON
 *  yields null. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
