// The types of authorization.k8s.io/v1. Import them as a namespace, as in Go:
// `import type * as authorizationv1 from '…/api/authorizationv1.ts'`. They
// query permissions and are never stored. Upstream:
// api/authorization/v1/types.go. Same fields, spelling and order, without
// selectors.

import { defineResource } from './kind.ts';
import type { ApiObject, NamespacedObject } from './meta.ts';

/** Describes an action on API objects that is to be authorized. */
export interface ResourceAttributes {
  /** '' means all namespaces, or none for a cluster-scoped resource. */
  readonly namespace?: string;
  readonly verb?: string;
  readonly group?: string;
  readonly version?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly name?: string;
}

/** Describes a request for a non-resource URL, such as /healthz. */
export interface NonResourceAttributes {
  readonly path?: string;
  readonly verb?: string;
}

export interface SelfSubjectAccessReviewSpec {
  readonly resourceAttributes?: ResourceAttributes;
  readonly nonResourceAttributes?: NonResourceAttributes;
}

export interface SubjectAccessReviewSpec extends SelfSubjectAccessReviewSpec {
  readonly user?: string;
  readonly groups?: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>>;
  readonly uid?: string;
}

export interface SubjectAccessReviewStatus {
  readonly allowed: boolean;
  readonly denied?: boolean;
  readonly reason?: string;
  readonly evaluationError?: string;
}

/** Asks whether the caller may perform an action. */
export interface SelfSubjectAccessReview extends ApiObject {
  readonly spec: SelfSubjectAccessReviewSpec;
  readonly status?: SubjectAccessReviewStatus;
}

/** Asks whether a given user may perform an action. */
export interface SubjectAccessReview extends ApiObject {
  readonly spec: SubjectAccessReviewSpec;
  readonly status?: SubjectAccessReviewStatus;
}

/** A SubjectAccessReview limited to one namespace, for callers whose
 *  permissions cover only that namespace. */
export interface LocalSubjectAccessReview extends NamespacedObject {
  readonly spec: SubjectAccessReviewSpec;
  readonly status?: SubjectAccessReviewStatus;
}

/** Lists everything that the caller may do in a namespace. */
export interface SelfSubjectRulesReview extends ApiObject {
  readonly spec: { readonly namespace?: string };
  readonly status?: SubjectRulesReviewStatus;
}

export interface SubjectRulesReviewStatus {
  readonly resourceRules: readonly ResourceRule[];
  readonly nonResourceRules: readonly NonResourceRule[];
  readonly incomplete: boolean;
  readonly evaluationError?: string;
}

export interface ResourceRule {
  readonly verbs: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
}

export interface NonResourceRule {
  readonly verbs: readonly string[];
  readonly nonResourceURLs?: readonly string[];
}

const GROUP = 'authorization.k8s.io/v1';
export const localsubjectaccessreviews =
  defineResource<LocalSubjectAccessReview>(
    GROUP, 'LocalSubjectAccessReview',
  );
export const selfsubjectaccessreviews = defineResource<SelfSubjectAccessReview>(
  GROUP, 'SelfSubjectAccessReview', { namespaced: false },
);
export const selfsubjectrulesreviews = defineResource<SelfSubjectRulesReview>(
  GROUP, 'SelfSubjectRulesReview', { namespaced: false },
);
export const subjectaccessreviews = defineResource<SubjectAccessReview>(
  GROUP, 'SubjectAccessReview', { namespaced: false },
);
