// Types for tracing a create request through the API server: the pipeline
// stages that may reject the request, and the data recorded at each stage.
// Upstream: DefaultBuildHandlerChain of apiserver/pkg/server/config.go, then
// endpoints/handlers/create.go. The stages are in upstream's order, but API
// Priority and Fairness is omitted.
// Upstream does not trace requests in this way.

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

/** The result of a traced request. If the response is an error, the request was
 *  rejected by the first stage that `passages` does not list. */
export interface Followed {
  readonly passages: readonly Passage[];
  readonly response: HttpResponse;
}
