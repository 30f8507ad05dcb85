// Creating objects. Upstream: apiserver/pkg/registry/rest/create.go and
// generic/registry/store.go Create. Same order of steps and errors;
// different: managedFields begin with an object's first server-side apply.

import { copyOf } from '../../../kernel/copy.ts';
import type { Mutable } from '../../../kernel/copy.ts';
import type { Process } from '../../../kernel/process.ts';
import type { ApiObject, ObjectMeta } from '../../../machinery/api/meta.ts';
import { forbidden } from '../../../machinery/api/errors.ts';
import type { ApiError } from '../../../machinery/api/errors.ts';
import { generatedName } from '../../../machinery/api/names.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { admit, mutate } from '../admission/index.ts';
import type { AdmissionRequest } from '../admission/index.ts';
import { applyDefaults } from '../defaulting/index.ts';
import { readsFor } from './admission-reads.ts';
import { chargeQuotas } from './quotas.ts';
import { tellWarnings } from './send-warnings.ts';
import type { CustomKindInfo, Kind } from '../kinds/kind.ts';
import {
  decodeOptions, isDryRun, outcome, put, readLatest,
} from './registry.ts';
import type { Registry, Target, Written } from './registry.ts';
import { refuseTooLarge } from './size.ts';
import { newUid } from './uid.ts';
import { decode } from '../validation/decode.ts';
import { validateCreate } from '../validation/index.ts';
import {
  badRequest, invalid, nameTaken, noUniqueName, untranslated,
} from '../refusals.ts';

/** How often a name is made up before the client is told. */
const NAME_TRIES = 8;

/** Decoded, defaulted, admitted, named, validated and stored, in this order. */
export function* create(
  registry: Registry,
  target: Target,
  body: unknown,
): Process<ApiObject> {
  const { kind, passes } = target;
  if (kind.custom !== undefined) yield* mayBegin(registry, target, kind.custom);
  const own = received(target, body);
  const sent = applyDefaults(kind.resource, own);
  passes?.({ guard: 'defaulting', object: sent });
  const request = admissionOf(registry, target, 'create', sent);
  const reads = yield* readsFor(registry, request);
  const admitted = withAddresses(registry, target, mutate(request, reads));
  passes?.({ guard: 'mutating admission', object: admitted });
  const hold = kind.hasAddresses && !isDryRun(target)
    ? registry.addresses.hold(admitted as v1.Service) : undefined;
  const { name, generateName } = admitted.metadata;
  const tries = !name && generateName ? NAME_TRIES : 1;
  try {
    for (let tried = 1; ; tried += 1) {
      const object = prepare(registry, target, admitted);
      refuseInvalid(kind, object);
      passes?.({ guard: 'validation', object });
      if (tried === 1) tellWarnings(target, object, { sent: own });
      admit(request, reads, object);
      refuseTooLarge(target, body);
      yield* chargeQuotas(registry, target, request, object);
      passes?.({ guard: 'validating admission', object });
      const written = yield* store(registry, target, object);
      if (written.ok) {
        if (isDryRun(target)) return object;
        passes?.({ guard: 'store', object: written.object });
        hold?.settle(Number(written.object.metadata.resourceVersion));
        return kind.fromStored?.(written.object) ?? written.object;
      }
      if (tried === tries) throw taken(target, object, written.found);
    }
  } catch (error) {
    hold?.release();
    throw error;
  }
}

/** Another server may not know a new definition yet: it is given time. */
const SETTLE_MS = 2_000;

function* mayBegin(
  { clock }: Registry,
  { kind: { resource } }: Target,
  { establishedAt, isTerminating: isOver }: CustomKindInfo,
): Process {
  const since = establishedAt === undefined
    ? 0 : parseTime(clock.date()) - parseTime(establishedAt);
  if (since < SETTLE_MS) yield* clock.sleep(SETTLE_MS);
  if (!isOver) return;
  throw forbidden(resource, '', 'create not allowed while custom resource '
    + 'definition is terminating');
}

/** What was sent, where the request puts it. */
function received(target: Target, body: unknown): ApiObject {
  const { resource } = target.kind;
  const sent = decode(resource, body, decodeOptions(target));
  const placed = inNamespace(target, sent);
  if (!placed.metadata.resourceVersion) return placed;
  throw untranslated('resourceVersion should not be set on objects to be '
    + 'created');
}

/** A Service is given its addresses; all else is as it was sent. */
export function withAddresses(
  { addresses }: Registry,
  target: Target,
  object: ApiObject,
  old?: ApiObject,
): ApiObject {
  const { kind, subresource } = target;
  if (!kind.hasAddresses || subresource !== undefined) return object;
  return addresses.assign(
    object as v1.Service, old as v1.Service | undefined, isDryRun(target),
  );
}

/** What admission is told of a request. */
export function admissionOf(
  { suffix }: Registry,
  { kind, user, subresource, namespace, name: said, warn }: Target,
  verb: AdmissionRequest['verb'],
  object?: ApiObject,
  old?: ApiObject,
): AdmissionRequest {
  const { resource } = kind;
  const name = said === '' ? undefined : said;
  return {
    resource, user, suffix, subresource, namespace, name, verb, object, old,
    warn,
  };
}

/** The namespace of the request is the object's; they may not differ. */
export function inNamespace(
  { namespace }: Pick<Target, 'namespace'>,
  object: ApiObject,
): ApiObject {
  const said = object.metadata.namespace;
  if (said === namespace) return object;
  if (said !== undefined && said !== '' && namespace !== undefined) {
    throw badRequest('the namespace of the provided object does not match '
      + 'the namespace sent on the request');
  }
  const { namespace: _, ...metadata } = object.metadata;
  return {
    ...object,
    metadata: namespace === undefined ? metadata : { ...metadata, namespace },
  };
}

/** A copy without the marks of a deletion, which nobody is born with. */
function notBeingDeleted(sent: ObjectMeta): Mutable<ObjectMeta> {
  const isMarked = sent.deletionTimestamp !== undefined
    || sent.deletionGracePeriodSeconds !== undefined;
  if (!isMarked) return copyOf(sent);
  const {
    deletionTimestamp: _, deletionGracePeriodSeconds: __, ...metadata
  } = sent;
  return metadata;
}

/** Names, dates and numbers a new object. */
function prepare(
  registry: Registry,
  { kind, since }: Target,
  object: ApiObject,
): ApiObject {
  const metadata = notBeingDeleted(object.metadata);
  const { generateName } = metadata;
  const random = registry.births.of(kind.resource, metadata);
  const name = !metadata.name && generateName
    ? generatedName(generateName, random.next)
    : metadata.name ?? '';
  metadata.name = name;
  metadata.uid = newUid(random);
  metadata.creationTimestamp = since ?? registry.clock.date();
  const named = copyOf(object);
  named.metadata = metadata;
  return kind.prepareForCreate(named);
}

function refuseInvalid(kind: Kind, object: ApiObject): void {
  const causes = validateCreate(kind, object);
  if (causes.length === 0) return;
  throw invalid(kind.resource, object.metadata.name, causes);
}

/** Unless its name is taken. A dry run only looks whether it is. */
function* store(
  registry: Registry,
  target: Target,
  object: ApiObject,
): Process<Written> {
  const { kind, namespace } = target;
  const { name } = object.metadata;
  if (!isDryRun(target)) {
    const write = { target, name, old: undefined };
    return outcome(
      yield* put(registry, write, kind.toStored?.(object) ?? object),
    );
  }
  const found = yield* readLatest(registry, kind, namespace, name);
  return found === undefined ? { ok: true, object } : { ok: false, found };
}

function taken(
  { kind: { resource } }: Target,
  { metadata: { name, generateName } }: ApiObject,
  found: ApiObject | undefined,
): ApiError {
  if (generateName) return noUniqueName(resource, name);
  const isBeingDeleted = found !== undefined && isTerminating(found);
  return nameTaken(resource, name, isBeingDeleted);
}
