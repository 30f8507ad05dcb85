// Authenticates a request by a client certificate from the cluster's CA, by the
// admin token, or by a bearer token that the engine will verify.
// Upstream: apiserver/pkg/authentication/request/{x509,bearertoken,union}. The
// methods are tried in the same order. Anonymous requests are rejected, as with
// --anonymous-auth=false.

import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { Credentials } from '../../../engine/entry/served-cluster.ts';
import { Refusal, unauthorized } from '../http-errors.ts';
import { ADMIN, isSameSecret, MASTERS } from './secrets.ts';

const AUTHENTICATED = 'system:authenticated';
const THE_ADMIN = { user: ADMIN, groups: [MASTERS, AUTHENTICATED] };
const BEARER = /^bearer +(\S+)$/i;

/** Caches the identity in each connection's client certificate, or null. */
const holders = new WeakMap<TLSSocket, Credentials | null>();

/** Returns the credentials to pass to the engine. Throws an HTTP error if
 *  authentication fails. */
export function authenticate(
  request: IncomingMessage,
  adminToken: string,
): Credentials {
  const own = holderOf(request.socket as TLSSocket)
    ?? bearerOf(request, adminToken);
  const other = impersonated(request);
  if (other === undefined) return own;
  if (own.token !== undefined) return { ...other, token: own.token };
  if (isMaster(own)) return withEverybody(other);
  // The certificate's user is already passed to the simulated API server in
  // Impersonate headers, so that user cannot impersonate a second one.
  throw new Refusal(403, 'Forbidden', `users "${other.user}" is forbidden: `
    + `User "${own.user}" cannot impersonate resource "users" in API group "" `
    + 'at the cluster scope');
}

/** Whether the client is in system:masters, which bypasses RBAC. */
export function isMaster({ token, groups }: Credentials): boolean {
  return token === undefined && groups?.includes(MASTERS) === true;
}

/** Adds system:authenticated to an impersonated user's groups, as upstream
 *  does. The simulated API server only adds it when no group is given. */
function withEverybody(user: Credentials): Credentials {
  const { groups = [AUTHENTICATED] } = user;
  return groups.some((group) => /^system:(un)?authenticated$/.test(group))
    ? user : { ...user, groups: [...groups, AUTHENTICATED] };
}

function holderOf(socket: TLSSocket): Credentials | null {
  let holder = holders.get(socket);
  if (holder === undefined) {
    holder = socket.authorized ? subjectOf(socket) : null;
    holders.set(socket, holder);
  }
  return holder;
}

function subjectOf(socket: TLSSocket): Credentials | null {
  // Node reports a resumed TLS session as authorized even without a
  // certificate.
  const { CN = [], O = [] } = socket.getPeerCertificate().subject ?? {};
  const user = [CN].flat().at(-1);
  if (!user) return null;
  // Groups are passed to the engine as a comma-separated list.
  const groups = [O].flat().filter((group) => !group.includes(','));
  return { user, groups: [...groups, AUTHENTICATED] };
}

function bearerOf(request: IncomingMessage, adminToken: string): Credentials {
  const [, token] = BEARER.exec(request.headers.authorization ?? '') ?? [];
  if (token === undefined) throw unauthorized();
  return isSameSecret(token, adminToken) ? THE_ADMIN : { token };
}

function impersonated({ headers }: IncomingMessage): Credentials | undefined {
  const {
    'impersonate-user': user, 'impersonate-group': groups,
    'impersonate-uid': uid,
  } = headers as Readonly<Record<string, string | undefined>>;
  if (user) {
    return {
      user, ...groups && { groups: groups.split(/ *, */) }, ...uid && { uid },
    };
  }
  if (!groups && !uid) return undefined;
  throw new Refusal(400, 'BadRequest',
    'requested groups or a uid without impersonating a user');
}
