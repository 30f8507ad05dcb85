// The serviceaccounts/token subresource, which issues a ServiceAccount token.
// Upstream: pkg/registry/core/serviceaccount/storage/token.go and
// pkg/apis/authentication/validation.

import type { Process } from '../../../kernel/process.ts';
import type { BoundObjectReference, TokenRequest }
  from '../../../machinery/api/authenticationv1.ts';
import { pods, secrets } from '../../../machinery/api/resource.ts';
import { formatTime, parseTime } from '../../../machinery/api/time.ts';
import { badRequest, conflict, invalid, notFound } from '../refusals.ts';
import { Place } from '../validation/place.ts';
import { readLatest } from '../verbs/registry.ts';
import type { Registry, Target } from '../verbs/registry.ts';
import { newUid } from '../verbs/uid.ts';
import { AUDIENCE, tokenOf } from './token.ts';

const KIND = { group: 'authentication.k8s.io', kind: 'TokenRequest' };
const SECONDS_DEFAULT = 3_600;
const SECONDS_MIN = 600;
const SECONDS_MAX = 4_294_967_296;
const MS = 1_000;

export function* issueToken(
  registry: Registry,
  { kind, namespace = '', name }: Target,
  body: unknown,
): Process<TokenRequest> {
  const { spec } = (body ?? {}) as Partial<TokenRequest>;
  const {
    expirationSeconds = SECONDS_DEFAULT, boundObjectRef, audiences = [],
  } = spec ?? {};
  checkDuration(expirationSeconds);
  const account = yield* readLatest(registry, kind, namespace, name);
  if (account === undefined) throw notFound(kind.resource, name);
  const bound = boundObjectRef ?? undefined;
  const claim = bound === undefined ? {}
    : yield* boundTo(registry, namespace, bound);
  const creationTimestamp = registry.clock.date();
  const nowMs = parseTime(creationTimestamp);
  const iat = nowMs / MS;
  const random = registry.births.of(
    { ...kind.resource, resource: 'tokenrequests' }, account.metadata,
  );
  const aud = audiences.length > 0 ? audiences : [AUDIENCE];
  const token = tokenOf(registry, {
    aud, exp: iat + expirationSeconds, iat, iss: AUDIENCE, jti: newUid(random),
    'kubernetes.io': {
      namespace, serviceaccount: { name, uid: account.metadata.uid }, ...claim,
    },
    nbf: iat, sub: `system:serviceaccount:${namespace}:${name}`,
  });
  const expirationTimestamp = formatTime(nowMs + expirationSeconds * MS);
  return {
    kind: KIND.kind,
    apiVersion: `${KIND.group}/v1`,
    metadata: { name, namespace, uid: newUid(random), creationTimestamp },
    spec: {
      audiences: aud, expirationSeconds, boundObjectRef: bound ?? null,
    },
    status: { token, expirationTimestamp },
  } as unknown as TokenRequest;
}

function checkDuration(seconds: number): void {
  const at = new Place('', []).at('spec').at('expirationSeconds');
  if (seconds < SECONDS_MIN) {
    at.invalid(seconds, 'may not specify a duration less than 10 minutes');
  }
  if (seconds > SECONDS_MAX) {
    at.invalid(seconds, 'may not specify a duration larger than 2^32 seconds');
  }
  if (at.causes.length > 0) throw invalid(KIND, '', at.causes);
}

/** Returns the JWT claim that binds the token to a Pod or Secret, so that
 *  deleting the object invalidates the token. */
function* boundTo(
  registry: Registry,
  namespace: string,
  { kind = '', apiVersion = '', name = '', uid }: BoundObjectReference,
): Process<object> {
  const resource = [pods, secrets].find((each) =>
    each.kind === kind && apiVersion === 'v1');
  if (resource === undefined) {
    throw badRequest(`cannot bind token to object of type ${apiVersion}, Kind=${
      kind}`);
  }
  const found = yield* readLatest(
    registry, registry.kinds.of(resource), namespace, name,
  );
  if (found === undefined) throw notFound(resource, name);
  const { metadata } = found;
  if (uid && uid !== metadata.uid) {
    throw conflict({ group: '', resource: kind }, name, 'the UID in the bound '
      + `object reference (${uid}) does not match the UID in record. The `
      + 'object might have been deleted and then recreated');
  }
  return { [resource.singular]: { name, uid: metadata.uid } };
}
