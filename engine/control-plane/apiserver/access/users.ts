// Determines the user behind a request. A cluster component is identified by
// its name on the simulated network, and a ServiceAccount by its token. Either
// one may impersonate another user.
// Upstream: apiserver/pkg/endpoints/filters/{authentication,impersonation}.go
// and authentication/serviceaccount/util.go. The names and groups match
// upstream's.

import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import type { HttpRequest } from '../../../machinery/contract/component.ts';
import type { ApiMessage, Credentials }
  from '../../../machinery/contract/request.ts';
import { MASTERS } from './authorizer.ts';

const AUTHENTICATED = 'system:authenticated';
const UNAUTHENTICATED = 'system:unauthenticated';
export const ANONYMOUS = 'system:anonymous';

/** Returns the user for a component or kubectl. Both are in system:masters, so
 *  they may do everything. */
export function componentUser(name: string): UserInfo {
  const username = name === 'kubectl' ? 'kubernetes-admin'
    : `system:${name.replace(/^kubelet\//, 'node:')}`;
  return { username, groups: [MASTERS, AUTHENTICATED] };
}

const ACCOUNT = 'system:serviceaccount';

export function accountUser(namespace: string, name: string): UserInfo {
  return {
    username: `${ACCOUNT}:${namespace}:${name}`,
    groups: [`${ACCOUNT}s`, `${ACCOUNT}s:${namespace}`, AUTHENTICATED],
  };
}

/** Builds the user that the credentials name. If they list no groups, the user
 *  gets the default groups for a user or a ServiceAccount. */
export function userNamed(
  { user: username = '', groups = [], uid }: Credentials,
): UserInfo {
  const own = uid ? { uid } : {};
  if (groups.length > 0) return { username, groups, ...own };
  const [, , namespace, name, more] = username.split(':');
  if (username.startsWith(`${ACCOUNT}:`) && name && more === undefined) {
    return { ...accountUser(namespace!, name), ...own };
  }
  return {
    username, ...own,
    groups: [username === ANONYMOUS ? UNAUTHENTICATED : AUTHENTICATED],
  };
}

/** Returns the token and impersonation settings of a request. Returns undefined
 *  if there are none, in which case the request runs as the component that sent
 *  it. */
export function credentialsOf(message: ApiMessage): Credentials | undefined {
  if ('api' in message) return message.as;
  return 'http' in message ? credentialsIn(message.http) : undefined;
}

const BEARER = /^bearer +/i;

/** Reads credentials from the HTTP headers. A repeated header arrives as one
 *  comma-separated value. */
function credentialsIn(request: HttpRequest): Credentials | undefined {
  const headers = request?.headers ?? {};
  const found: Record<string, string> = {};
  for (const [name, value] of Object.entries(headers)) {
    const lower = name.toLowerCase();
    if (/^(authorization|impersonate-(user|group|uid))$/.test(lower)) {
      found[lower] = String(value);
    }
  }
  const token = BEARER.test(found['authorization'] ?? '')
    ? found['authorization']!.replace(BEARER, '') : undefined;
  const user = found['impersonate-user'];
  const groups = found['impersonate-group']?.split(/ *, */);
  const uid = found['impersonate-uid'];
  if (token === undefined && user === undefined && groups === undefined) {
    return undefined;
  }
  return {
    ...(token !== undefined && { token }), ...(user !== undefined && { user }),
    ...(groups && { groups }), ...(uid !== undefined && { uid }),
  };
}
