// The types of authentication.k8s.io/v1. Import them as a namespace, as in Go:
// `import type * as authenticationv1 from '…/api/authenticationv1.ts'`. The API
// server answers these objects but never stores them. Upstream:
// api/authentication/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { ApiObject } from './meta.ts';

/** The identity of an authenticated user. */
export interface UserInfo {
  readonly username?: string;
  readonly uid?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
}

/** Asks the API server which user it authenticates the caller as. */
export interface SelfSubjectReview extends ApiObject {
  readonly status?: { readonly userInfo?: UserInfo };
}

/** Asks the API server which user a token belongs to. */
export interface TokenReview extends ApiObject {
  readonly spec: TokenReviewSpec;
  readonly status?: TokenReviewStatus;
}

export interface TokenReviewSpec {
  readonly token?: string;
  /** The token is valid only if it was issued for one of these audiences. */
  readonly audiences?: readonly string[];
}

export interface TokenReviewStatus {
  readonly authenticated?: boolean;
  readonly user?: UserInfo;
  readonly audiences?: readonly string[];
  readonly error?: string;
}

/** Requests a token for a ServiceAccount. */
export interface TokenRequest extends ApiObject {
  readonly spec: TokenRequestSpec;
  readonly status?: TokenRequestStatus;
}

export interface TokenRequestSpec {
  readonly audiences: readonly string[];
  readonly expirationSeconds?: number;
  readonly boundObjectRef?: BoundObjectReference;
}

export interface BoundObjectReference {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly name?: string;
  readonly uid?: string;
}

export interface TokenRequestStatus {
  readonly token: string;
  readonly expirationTimestamp: string;
}

export const selfsubjectreviews = defineResource<SelfSubjectReview>(
  'authentication.k8s.io/v1', 'SelfSubjectReview', { namespaced: false },
);

export const tokenreviews = defineResource<TokenReview>(
  'authentication.k8s.io/v1', 'TokenReview', { namespaced: false },
);
