// The pipeline stages at which the API server may reject a create, and what
// each reports when a request is traced.
// Upstream: DefaultBuildHandlerChain of apiserver/pkg/server/config.go, then
// endpoints/handlers/create.go. Same order, without API Priority and Fairness.
// Upstream has no such reports.

import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import type { HttpResponse } from '../../../machinery/contract/component.ts';

export type Guard =
  | 'authentication' | 'authorization' | 'defaulting' | 'mutating admission'
  | 'validation' | 'validating admission' | 'store';

/** Records that a request passed one stage of the pipeline. */
export interface Passage {
  readonly guard: Guard;
  /** The user that authentication identified. */
  readonly user?: UserInfo;
  /** The object as it left this stage. Absent until the body has been
   *  decoded. */
  readonly object?: ApiObject;
}

/** A callback that is called, in order, for each stage that a request
 *  passes. */
export type Follower = (passage: Passage) => void;

/** The result of a traced request. An error response comes from the stage after
 *  the last one in `passages`. */
export interface Followed {
  readonly passages: readonly Passage[];
  readonly response: HttpResponse;
}
