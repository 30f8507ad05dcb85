// Steps at which the API server may refuse a create, and what each tells
// somebody who follows the request. Upstream: DefaultBuildHandlerChain of
// apiserver/pkg/server/config.go, then endpoints/handlers/create.go. Same
// order; different: no priority and fairness, and upstream tells nobody.

import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import type { HttpResponse } from '../../../machinery/contract/component.ts';

export type Guard =
  | 'authentication' | 'authorization' | 'defaulting' | 'mutating admission'
  | 'validation' | 'validating admission' | 'store';

/** Report of a guard that has let a request through. */
export interface Passage {
  readonly guard: Guard;
  /** User that authentication has found. */
  readonly user?: UserInfo;
  /** Object as the guard hands it on; absent until the body is read. */
  readonly object?: ApiObject;
}

/** Hears of each guard that a request has passed, in their order. */
export type Follower = (passage: Passage) => void;

/** Answer to a followed request. If it is a refusal, it comes from the guard
 *  after the last passage. */
export interface Followed {
  readonly passages: readonly Passage[];
  readonly response: HttpResponse;
}
