// SubjectAccessReview and its Self and Local variants, which ask whether a user
// may perform an action.
// Upstream:
// pkg/registry/authorization/{subject,selfsubject,localsubject}accessreview and
// pkg/apis/authorization/validation. The behavior matches upstream's, but
// without field and label selectors.

import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import type {
  LocalSubjectAccessReview, SelfSubjectAccessReview,
  SelfSubjectAccessReviewSpec, SubjectAccessReview, SubjectAccessReviewSpec,
  SubjectAccessReviewStatus,
} from '../../../machinery/api/authorizationv1.ts';
import {
  localsubjectaccessreviews, selfsubjectaccessreviews, subjectaccessreviews,
} from '../../../machinery/api/resource.ts';
import type { Place } from '../validation/place.ts';
import { NOT_STORED } from './authorizer-interface.ts';
import type { Access, Action } from './authorizer-interface.ts';
import { defineKind } from './kind.ts';

export const selfSubjectAccessReview = defineKind<SelfSubjectAccessReview>({
  ...NOT_STORED,
  resource: selfsubjectaccessreviews,
  structs: `
SelfSubjectAccessReview: metadata !ObjectMeta,
  spec !SelfSubjectAccessReviewSpec, status !SubjectAccessReviewStatus
SelfSubjectAccessReviewSpec: resourceAttributes *ResourceAttributes,
  nonResourceAttributes *NonResourceAttributes
ResourceAttributes: namespace string, verb string, group string,
  version string, resource string, subresource string, name string
NonResourceAttributes: path string, verb string
SubjectAccessReviewStatus: allowed !bool, denied bool, reason string,
  evaluationError string
`,
  validation: { body: ({ spec }, at) => checkAction(spec, at.at('spec')) },
  answer: (review, access) => ({
    ...review, status: statusOf(access, access.asker, review.spec),
  }),
});

export const subjectAccessReview = defineKind<SubjectAccessReview>({
  ...NOT_STORED,
  resource: subjectaccessreviews,
  structs: `
SubjectAccessReview: metadata !ObjectMeta, spec !SubjectAccessReviewSpec,
  status !SubjectAccessReviewStatus
SubjectAccessReviewSpec: resourceAttributes *ResourceAttributes,
  nonResourceAttributes *NonResourceAttributes, user string, groups []string,
  extra {}[]string, uid string
`,
  validation: { body: ({ spec }, at) => checkSubject(spec, at.at('spec')) },
  answer: reviewed,
});

export const localSubjectAccessReview = defineKind<LocalSubjectAccessReview>({
  ...NOT_STORED,
  resource: localsubjectaccessreviews,
  structs: `
LocalSubjectAccessReview: metadata !ObjectMeta, spec !SubjectAccessReviewSpec,
  status !SubjectAccessReviewStatus
`,
  validation: {
    body({ spec, metadata }, at) {
      checkSubject(spec, at.at('spec'));
      const { resourceAttributes, nonResourceAttributes } = spec;
      if (nonResourceAttributes !== undefined) {
        at.at('spec').at('nonResourceAttributes').invalid(nonResourceAttributes,
          'disallowed on this kind of request');
      }
      const namespace = resourceAttributes?.namespace ?? '';
      if (namespace !== metadata.namespace) {
        at.at('spec').at('resourceAttributes').at('namespace')
          .invalid(namespace, 'must match metadata.namespace');
      }
    },
  },
  answer: reviewed,
});

function reviewed<T extends SubjectAccessReview>(
  review: T,
  access: Access,
): T {
  const { user: username = '', groups = [], uid, extra } = review.spec;
  const user: UserInfo = {
    username, groups, ...(uid && { uid }), ...(extra && { extra }),
  };
  return { ...review, status: statusOf(access, user, review.spec) };
}

function statusOf(
  access: Access,
  user: UserInfo,
  spec: SelfSubjectAccessReviewSpec,
): SubjectAccessReviewStatus {
  const { isAllowed, reason } = access.decide(user, actionOf(spec));
  return { allowed: isAllowed, ...(reason !== '' && { reason }) };
}

function actionOf(
  { resourceAttributes = {}, nonResourceAttributes }:
  SelfSubjectAccessReviewSpec,
): Action {
  const {
    verb = '', group = '', resource = '', subresource = '', namespace = '',
    name = '',
  } = resourceAttributes;
  const action = { verb, group, resource, subresource, namespace, name };
  if (nonResourceAttributes === undefined) return action;
  const { verb: method = '', path = '' } = nonResourceAttributes;
  return { ...action, verb: method, path };
}

function checkAction(
  { resourceAttributes, nonResourceAttributes }: SelfSubjectAccessReviewSpec,
  at: Place,
): void {
  const hasPath = nonResourceAttributes !== undefined;
  if (resourceAttributes === undefined && !hasPath) {
    at.at('resourceAttributes').invalid(null, 'exactly one of '
      + 'nonResourceAttributes or resourceAttributes must be specified');
  }
  if (resourceAttributes !== undefined && hasPath) {
    at.at('nonResourceAttributes').invalid(nonResourceAttributes,
      'cannot be specified in combination with resourceAttributes');
  }
}

function checkSubject(spec: SubjectAccessReviewSpec, at: Place): void {
  checkAction(spec, at);
  const { user = '', groups = [] } = spec;
  if (user !== '' || groups.length > 0) return;
  at.at('user')
    .invalid(user, 'at least one of user or group must be specified');
}
