// The SelfSubjectReview kind: tells callers which user the API server sees them
// as.
// Upstream: pkg/registry/authentication/selfsubjectreview.

import type { SelfSubjectReview }
  from '../../../machinery/api/authenticationv1.ts';
import { selfsubjectreviews } from '../../../machinery/api/resource.ts';
import { NOT_STORED } from './authorizer-interface.ts';
import { defineKind } from './kind.ts';

export const selfSubjectReview = defineKind<SelfSubjectReview>({
  ...NOT_STORED,
  resource: selfsubjectreviews,
  structs: `
SelfSubjectReview: metadata !ObjectMeta, status !SelfSubjectReviewStatus
SelfSubjectReviewStatus: userInfo !UserInfo
UserInfo: username string, uid string, groups []string, extra {}[]string
`,
  answer: (review, { asker, now }) => ({
    ...review,
    metadata: { ...review.metadata, creationTimestamp: now },
    status: { userInfo: asker },
  }),
});
