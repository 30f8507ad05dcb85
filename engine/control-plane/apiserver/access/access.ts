// Who is let in: whoever asks as somebody else than the component that he is,
// and has the right to do what he asks.
// Upstream: apiserver/pkg/endpoints/filters, in the same order. Different: the
// cluster's own components and whoever types commands are not asked.

import type { Process } from '../../../kernel/process.ts';
import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import { ApiError } from '../../../machinery/api/errors.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type { Peer } from '../../../machinery/contract/component.ts';
import type { ApiMessage, Credentials }
  from '../../../machinery/contract/request.ts';
import type { Access, Action } from '../kinds/access.ts';
import {
  invalid, methodNotAllowed, untranslated,
} from '../refusals.ts';
import { decode } from '../validation/decode.ts';
import { Place } from '../validation/place.ts';
import { inNamespace } from '../verbs/create.ts';
import { decodeOptions } from '../verbs/registry.ts';
import type { Asker, Registry, Target } from '../verbs/registry.ts';
import { actionOf, actionOfHttp, refusal } from './attributes.ts';
import { decide, rightsOf } from './authorizer.ts';
import { ensureRoles, hasRoles } from './bootstrap-roles.ts';
import { holderOf } from './token.ts';
import { componentUser, credentialsOf, userNamed } from './users.ts';

/** Finds out who sends a request. Returns undefined if it needs no check: the
 *  sender is a component or kubectl, and asks as itself. */
export function receive(
  registry: Registry,
  message: ApiMessage,
  peer: Peer,
): Process<Asker> | undefined {
  const credentials = credentialsOf(message);
  if (credentials !== undefined) {
    return letIn(registry, message, peer, credentials);
  }
  const asksForRoles = peer.name === 'kubectl' && isAboutRoles(message);
  return asksForRoles && !hasRoles(registry)
    ? withRoles(registry, peer) : undefined;
}

const RBAC = 'rbac.authorization.k8s.io';

function isAboutRoles(message: ApiMessage): boolean {
  return 'api' in message ? message.api.group === RBAC
    : 'http' in message && message.http.path.startsWith(`/apis/${RBAC}`);
}

function* withRoles(registry: Registry, peer: Peer): Process<Asker> {
  yield* ensureRoles(registry);
  return peer;
}

/** `sender` is the user that a request without a token counts as. */
export function* letIn(
  registry: Registry,
  message: ApiMessage,
  peer: Asker,
  credentials: Credentials,
  sender = componentUser(peer.name),
): Process<Asker> {
  yield* ensureRoles(registry);
  const own = credentials.token === undefined ? sender
    : bearer(registry, credentials.token);
  const user = impersonated(registry, own, credentials);
  peer.passes?.({ guard: 'authentication', user });
  demand(registry, user, 'api' in message
    ? actionOf(message.api) : actionOfHttp(message.http));
  peer.passes?.({ guard: 'authorization' });
  return { ...peer, user };
}

function bearer(registry: Registry, token: string): UserInfo {
  const holder = holderOf(registry, nowOf(registry), token);
  if (typeof holder !== 'string') return holder.user;
  throw new ApiError('Unauthorized', 'Unauthorized');
}

function nowOf({ clock }: Registry): number {
  return parseTime(clock.date());
}

/** The user that a request is to count as. Throws Forbidden unless the sender
 *  may impersonate that user. */
function impersonated(
  registry: Registry,
  own: UserInfo,
  credentials: Credentials,
): UserInfo {
  const { user, groups = [] } = credentials;
  if (user === undefined) {
    if (groups.length === 0) return own;
    throw untranslated('requested groups without impersonating a user');
  }
  const action = {
    verb: 'impersonate', group: '', subresource: '', namespace: '',
  };
  const account = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(user);
  demand(registry, own, account === null
    ? { ...action, resource: 'users', name: user }
    : {
      ...action, resource: 'serviceaccounts', namespace: account[1]!,
      name: account[2]!,
    });
  for (const name of groups) {
    demand(registry, own, { ...action, resource: 'groups', name });
  }
  return userNamed(credentials);
}

function demand(
  { reads }: Registry,
  user: UserInfo,
  action: Action,
): void {
  const { isAllowed, reason } = decide(reads, user, action);
  if (!isAllowed) throw refusal(user.username ?? '', action, reason);
}

/** Answers a kind that is asked and not kept. */
export function* review(
  registry: Registry,
  target: Target,
  body: unknown,
): Process<ApiObject> {
  const { kind, verb } = target;
  if (verb !== 'create') throw methodNotAllowed();
  yield* ensureRoles(registry);
  const sent = decode(kind.resource, body, decodeOptions(target));
  const object = inNamespace(target, sent);
  const root = new Place('', []);
  kind.validation.body?.(object, root);
  if (root.causes.length > 0) throw invalid(kind.resource, '', root.causes);
  return kind.answer!(object, accessOf(registry, target));
}

function accessOf(registry: Registry, { user, asker }: Target): Access {
  const { reads } = registry;
  return {
    asker: asker ?? componentUser(user),
    now: registry.clock.date(),
    decide: (who, action) => decide(reads, who, action),
    rightsOf: (who, namespace) => rightsOf(reads, who, namespace),
    holderOf: (token) => holderOf(registry, nowOf(registry), token),
  };
}
