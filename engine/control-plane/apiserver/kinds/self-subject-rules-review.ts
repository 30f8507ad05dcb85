// The SelfSubjectRulesReview kind: lists the caller's permissions in a
// namespace.
// Upstream: pkg/registry/authorization/selfsubjectrulesreview.

import type { SelfSubjectRulesReview, SubjectRulesReviewStatus }
  from '../../../machinery/api/authorizationv1.ts';
import { selfsubjectrulesreviews } from '../../../machinery/api/resource.ts';
import { badRequest } from '../refusals.ts';
import { NOT_STORED } from './authorizer-interface.ts';
import type { Access } from './authorizer-interface.ts';
import { defineKind } from './kind.ts';

export const selfSubjectRulesReview = defineKind<SelfSubjectRulesReview>({
  ...NOT_STORED,
  resource: selfsubjectrulesreviews,
  structs: `
SelfSubjectRulesReview: metadata !ObjectMeta, spec !SelfSubjectRulesReviewSpec,
  status !SubjectRulesReviewStatus
SelfSubjectRulesReviewSpec: namespace string
SubjectRulesReviewStatus: resourceRules ![]ResourceRule,
  nonResourceRules ![]NonResourceRule, incomplete !bool, evaluationError string
ResourceRule: verbs ![]string, apiGroups []string, resources []string,
  resourceNames []string
NonResourceRule: verbs ![]string, nonResourceURLs []string
`,
  answer(review, access) {
    const { namespace = '' } = review.spec;
    if (namespace === '') throw badRequest('no namespace on request');
    return { ...review, status: statusIn(access, namespace) };
  },
});

function statusIn(
  access: Access,
  namespace: string,
): SubjectRulesReviewStatus {
  const { rules, problems } = access.rightsOf(access.asker, namespace);
  return {
    resourceRules: rules.filter(({ resources = [] }) => resources.length > 0)
      .map(({ verbs, apiGroups = [], resources = [], resourceNames }) => ({
        verbs, apiGroups, resources, ...(resourceNames && { resourceNames }),
      })),
    nonResourceRules: rules
      .filter(({ nonResourceURLs = [] }) => nonResourceURLs.length > 0)
      .map(({ verbs, nonResourceURLs = [] }) => ({ verbs, nonResourceURLs })),
    incomplete: problems.length > 0,
    ...(problems.length > 0 && { evaluationError: problems.join(', ') }),
  };
}
