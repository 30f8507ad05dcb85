// Errors for requests rejected before they reach the engine, each with the
// Status that kube-apiserver would return.
// Upstream: apiserver/pkg/endpoints/filters and pkg/server/filters.

import type { HttpResponse } from '../../engine/entry/served-cluster.ts';

export const JSON_TYPE = 'application/json';

export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly code: number;
  readonly reason: string;

  constructor(code: number, reason: string, message: string) {
    super(message);
    this.code = code;
    this.reason = reason;
  }

  get response(): HttpResponse {
    const { code, reason, message } = this;
    const isBusy = code === 429;
    return {
      code,
      headers: {
        'Content-Type': JSON_TYPE, ...isBusy && { 'Retry-After': '1' },
      },
      body: {
        kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure',
        message, reason, ...isBusy && { details: { retryAfterSeconds: 1 } },
        code,
      },
    };
  }
}

export function unauthorized(): Refusal {
  return new Refusal(401, 'Unauthorized', 'Unauthorized');
}

export function timedOut(): Refusal {
  return new Refusal(504, 'Timeout',
    'Timeout: request did not complete within the allotted timeout');
}

export function tooMany(): Refusal {
  return new Refusal(429, 'TooManyRequests',
    'Too many requests, please try again later.');
}

/** Converts any thrown value or kernel error into an HTTP response. */
export function responseTo(error: unknown): HttpResponse {
  if (error instanceof Refusal) return error.response;
  const { kind, code, kernel, message } = (error ?? {}) as
    { kind?: string; code?: number; kernel?: string; message?: string };
  if (kind === 'Status' && code !== undefined) {
    return { code, headers: { 'Content-Type': JSON_TYPE }, body: error };
  }
  if (kernel === 'timeout') return timedOut().response;
  return (kernel === undefined
    ? new Refusal(500, 'InternalError', `Internal error occurred: ${message}`)
    : new Refusal(503, 'ServiceUnavailable', String(message))).response;
}
