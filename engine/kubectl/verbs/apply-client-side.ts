// Client-side `kubectl apply`: creates missing objects and patches those that
// differ from their manifests.
// Upstream: kubectl/pkg/cmd/apply/{apply,patcher}.go. The patches and messages
// match kubectl's. Unlike upstream, --dry-run=client prints the object as it
// would be after the patch.

import type { Process } from '../../kernel/process.ts';
import { isConflict, isInvalid } from '../../machinery/api/errors.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { LAST_APPLIED } from '../../machinery/api/well-known.ts';
import { isOn } from '../arguments.ts';
import { dryRunIn } from '../dry-run.ts';
import { inFile, UsageError } from '../errors.ts';
import { goJson } from '../go-format.ts';
import type { Invocation } from '../invocation.ts';
import { lastAppliedTo, withLastApplied } from '../last-applied.ts';
import type { Manifest } from '../manifests.ts';
import type { Json } from '../patches/json.ts';
import { threeWayPatch } from '../patches/three-way.ts';
import { sorted } from '../sorted.ts';
import {
  createObject, findObject, patchObject, readObject, writeQuery,
} from '../write-objects.ts';
import { replaceByForce } from './replace-by-force.ts';

export interface Applied {
  readonly object: ApiObject;
  /** The result to print, such as 'created' or 'configured'. */
  readonly done: string;
}

export function* applyClientSide(
  invocation: Invocation,
  manifest: Manifest,
): Process<Applied> {
  const { source, object } = manifest;
  const { name, generateName = '' } = object.metadata;
  if (name === undefined && generateName !== '') {
    throw new UsageError(`from ${generateName}: cannot use generate name with `
      + 'apply');
  }
  const wanted = { ...manifest, object: withLastApplied(object) };
  const current = yield* currentOf(invocation, manifest);
  if (current === undefined) {
    const made = withoutNulls(wanted.object) as ApiObject;
    return {
      object: yield* created(invocation, { ...wanted, object: made }),
      done: 'created',
    };
  }
  if (current.metadata.annotations?.[LAST_APPLIED] === undefined) {
    invocation.complain(missingNote(manifest));
  }
  let patch: Json | undefined;
  try {
    patch = patchFor(invocation, wanted, current);
    if (Object.keys(patch).length === 0) {
      return { object: current, done: 'unchanged' };
    }
    const after = yield* patched(invocation, wanted, current, patch);
    warnIfDeleting(invocation, manifest, after);
    return { object: after, done: 'configured' };
  } catch (error) {
    const sent = patch === undefined ? '' : JSON.stringify(sorted(patch));
    throw inFile(`applying patch:\n${sent}\nto:\n${
      described(manifest)}\nfor:`, source, error);
  }
}

/** The object on the server; undefined if apply has to create it. */
function* currentOf(
  invocation: Invocation,
  manifest: Manifest,
): Process<ApiObject | undefined> {
  try {
    return yield* findObject(invocation, manifest);
  } catch (error) {
    throw inFile(`retrieving current configuration of:\n${
      described(manifest)}\nfrom server for:`, manifest.source, error);
  }
}

function* created(
  invocation: Invocation,
  manifest: Manifest,
): Process<ApiObject> {
  const { args } = invocation;
  if (dryRunIn(args) === 'client') return manifest.object;
  const query = writeQuery(args, MANAGER);
  try {
    return yield* createObject(invocation, manifest, query);
  } catch (error) {
    throw inFile('creating', manifest.source, error);
  }
}

export const MANAGER = 'kubectl-client-side-apply';

/** Computes the three-way patch. If that fails, prints the warnings that the
 *  real kubectl prints as it tries its other ways to compute a patch. Then
 *  throws a UsageError that shows the last applied, desired and live
 *  objects. */
export function patchFor(
  { schema, complain }: Pick<Invocation, 'schema' | 'complain'>,
  { resource, object, source }: Manifest,
  current: ApiObject,
): Json {
  const struct = schema.rootOf(resource);
  try {
    return threeWayPatch({
      last: lastAppliedTo(current),
      wanted: object as unknown as Json,
      current: current as unknown as Json,
    }, struct, schema);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    for (const way of struct === undefined ? [] : ['openapi v3', 'openapi']) {
      complain(`warning: error calculating patch from ${way} spec: ${
        error.message}`);
    }
    const last = current.metadata.annotations?.[LAST_APPLIED] ?? '';
    throw inFile('patching', source, new UsageError('creating patch with:\n'
      + `original:\n${last}\nmodified:\n${goJson(object)}\n\ncurrent:\n${
        goJson(current)}\n\nfor: ${error.message}`));
  }
}

/** How many times a patch is recomputed and retried after a conflict. */
const TRIES = 5;
const PAUSE_MS = 1000;

function* patched(
  invocation: Invocation,
  manifest: Manifest,
  found: ApiObject,
  first: Json,
): Process<ApiObject> {
  const { args, clock } = invocation;
  let current = found;
  let patch = first;
  for (let tried = 0; ; tried += 1) {
    try {
      return yield* sendPatch(invocation, manifest, current, patch);
    } catch (error) {
      const isStale = isConflict(error);
      if (isStale && tried < TRIES) {
        if (tried > 0) yield* clock.sleep(PAUSE_MS);
        current = yield* readObject(invocation, manifest);
        patch = patchFor(invocation, manifest, current);
        continue;
      }
      if (!isOn(args, 'force') || !(isStale || isInvalid(error))) throw error;
      return yield* replaceByForce(invocation, manifest,
        writeQuery(args, MANAGER));
    }
  }
}

export function* sendPatch(
  invocation: Invocation,
  { resource }: Manifest,
  current: ApiObject,
  patch: Json,
  query = writeQuery(invocation.args, MANAGER),
): Process<ApiObject> {
  const type = invocation.schema.rootOf(resource) === undefined
    ? 'merge' : 'strategic';
  const target = { resource, object: current };
  return yield* patchObject(invocation, target, { type, patch }, query);
}

/** Strips null fields. In a manifest, null means "delete this field", and a new
 *  object has nothing to delete. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value)
    .filter(([, inner]) => inner !== null)
    .map(([key, inner]) => [key, withoutNulls(inner)]));
}

function missingNote({ resource: { resource }, object }: Manifest): string {
  return `Warning: resource ${resource}/${object.metadata.name} is missing the `
    + `${LAST_APPLIED} annotation which is required by kubectl apply. kubectl `
    + 'apply should only be used on resources created declaratively by either '
    + 'kubectl create --save-config or kubectl apply. The missing annotation '
    + 'will be patched automatically.';
}

export function warnIfDeleting(
  { complain }: Invocation,
  { resource: { resource } }: Manifest,
  { metadata }: ApiObject,
): void {
  if (metadata.deletionTimestamp === undefined) return;
  complain(`Warning: Detected changes to resource ${resource}/${metadata.name
  } which is currently being deleted.`);
}

/** Identifies an object in the format of upstream's error messages. */
function described({ resource, object }: Manifest): string {
  const { group, version, kind, resource: plural } = resource;
  const { name = '', namespace = '' } = object.metadata;
  const place = `${group}/${version}`;
  return `Resource: "${place}, Resource=${plural}", GroupVersionKind: "${place
  }, Kind=${kind}"\nName: "${name}", Namespace: "${namespace}"`;
}
