// The interface through which review kinds, such as SubjectAccessReview, query
// authentication and authorization.
// Upstream: apiserver/pkg/authorization/authorizer (Authorizer, RuleResolver)
// and authentication/authenticator, which offer the same operations.

import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import type { PolicyRule } from '../../../machinery/api/rbacv1.ts';

/** An action to authorize, either on a resource or on a non-resource path such
 *  as /healthz. */
export interface Action {
  readonly verb: string;
  readonly group: string;
  readonly resource: string;
  /** The subresource, or '' for the object itself. */
  readonly subresource: string;
  /** The namespace, or '' for a cluster-scoped or all-namespaces request. */
  readonly namespace: string;
  /** The object's name, or '' for a collection. */
  readonly name: string;
  /** The URL path of a non-resource request, such as '/healthz'. */
  readonly path?: string;
}

export interface Decision {
  readonly isAllowed: boolean;
  /** Explains the decision by naming the binding that allows the action, or the
   *  bound roles that could not be found. Empty if neither applies. */
  readonly reason: string;
}

export interface Rights {
  readonly rules: readonly PolicyRule[];
  /** Error messages for bound roles that could not be found. */
  readonly problems: readonly string[];
}

/** The user that a token authenticates, or an error message if the token is
 *  invalid. */
export type TokenResult =
  | { readonly user: UserInfo; readonly audiences: readonly string[] }
  | string;

export interface Access {
  /** The user who sent the request. */
  readonly asker: UserInfo;
  /** The API server's current time, as a timestamp. */
  readonly now: string;
  decide(user: UserInfo, action: Action): Decision;
  rightsOf(user: UserInfo, namespace: string): Rights;
  holderOf(token: string): TokenResult;
}

/** Shared properties of the kinds that the API server never stores, such as
 *  TokenReview. They have no etcd key prefix. */
export const NOT_STORED = { prefix: '' } as const;
