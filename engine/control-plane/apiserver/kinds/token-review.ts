// The TokenReview kind: identifies the user behind a token.
// Upstream: pkg/registry/authentication/tokenreview.

import type { TokenReview, TokenReviewStatus }
  from '../../../machinery/api/authenticationv1.ts';
import { tokenreviews } from '../../../machinery/api/resource.ts';
import { badRequest } from '../refusals.ts';
import { NOT_STORED } from './authorizer-interface.ts';
import type { Access } from './authorizer-interface.ts';
import { defineKind } from './kind.ts';

export const tokenReview = defineKind<TokenReview>({
  ...NOT_STORED,
  resource: tokenreviews,
  structs: `
TokenReview: metadata !ObjectMeta, spec !TokenReviewSpec,
  status !TokenReviewStatus
TokenReviewSpec: token string, audiences []string
TokenReviewStatus: authenticated bool, user !UserInfo, audiences []string,
  error string
`,
  answer(review, access) {
    if (!review.spec.token) {
      throw badRequest('token is required for TokenReview in authentication');
    }
    return { ...review, status: statusOf(review, access) };
  },
});

function statusOf(
  { spec: { token = '', audiences = [] } }: TokenReview,
  access: Access,
): TokenReviewStatus {
  const holder = access.holderOf(token);
  if (typeof holder === 'string') return { user: {}, error: holder };
  const both = audiences.length === 0 ? holder.audiences
    : audiences.filter((each) => holder.audiences.includes(each));
  if (both.length > 0) {
    return { authenticated: true, user: holder.user, audiences: both };
  }
  return {
    user: {},
    error: `[invalid bearer token, token audiences ${
      JSON.stringify(holder.audiences)} is invalid for the target audiences ${
      JSON.stringify(audiences)}]`,
  };
}
