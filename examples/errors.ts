// API reference examples for API errors.

import {
  ApiError, isAlreadyExists, isConflict, isExpired, isForbidden, isInvalid,
  isNotFound, isRetryable, isTimeout, isTooManyRequests,
} from '#engine';
import type { Examples } from './example.ts';

export const errors: Examples = {
  async ApiError(ctx) {
    const error = await ctx.client.pods.get('default/gone').catch((e) => e);
    if (error instanceof ApiError) ctx.log(error.message);
    // pods "gone" not found
  },

  'error.name'(ctx, { error }) {
    ctx.log(error.name); // ApiError
  },

  'error.message'(ctx, { error }) {
    ctx.log(error.message); // pods "gone" not found
  },

  'error.code'(ctx, { error }) {
    ctx.log(`${error.code}`); // 404
  },

  'error.reason'(ctx, { error }) {
    ctx.log(error.reason); // NotFound
  },

  'error.details'(ctx, { error }) {
    ctx.log(`${error.details?.name}`); // gone
  },

  'error.definite'(ctx, { error }) {
    ctx.log(`${error.definite}`); // true
  },

  'error.continue'(ctx, { error }) {
    ctx.log(`${error.continue ?? 'none'}`); // none
  },

  'error.retryable'(ctx, { error }) {
    ctx.log(`${error.retryable}`); // false
  },

  async isNotFound(ctx) {
    const call = ctx.client.pods.get('default/gone');
    await call.catch((error) => ctx.log(`${isNotFound(error)}`)); // true
  },

  async isAlreadyExists(ctx, { node: { metadata: { name }, ...rest } }) {
    const call = ctx.client.nodes.create({ ...rest, metadata: { name } });
    await call.catch((error) => ctx.log(`${isAlreadyExists(error)}`)); // true
  },

  async isConflict(ctx) {
    const patch = { merge: { metadata: { resourceVersion: '1' } } };
    const call = ctx.client.pods.patch('default/web', patch);
    await call.catch((error) => ctx.log(`${isConflict(error)}`)); // true
  },

  async isInvalid(ctx) {
    const patch = { merge: { spec: { nodeName: 'node-2' } } };
    const call = ctx.client.pods.patch('default/web', patch);
    await call.catch((error) => ctx.log(`${isInvalid(error)}`)); // true
  },

  async isForbidden(ctx) {
    const call = ctx.client.namespaces.delete('default');
    await call.catch((error) => ctx.log(`${isForbidden(error)}`)); // true
  },

  isExpired(ctx) {
    const error = new ApiError('Expired', 'too old resource version');
    ctx.log(`${isExpired(error)}, ${error.code}`); // true, 410
  },

  async isTimeout(ctx) {
    const call = ctx.client.nodes.get('node-1', { timeoutMs: 0.001 });
    await call.catch((error) => ctx.log(`${isTimeout(error)}`)); // true
  },

  isTooManyRequests(ctx) {
    const error = new ApiError('TooManyRequests', 'a budget forbids it');
    ctx.log(`${isTooManyRequests(error)}, ${error.code}`); // true, 429
  },

  isRetryable(ctx, { error }) {
    const busy = new ApiError('TooManyRequests', 'later');
    ctx.log(`${isRetryable(busy)}, ${isRetryable(error)}`); // true, false
  },
};
