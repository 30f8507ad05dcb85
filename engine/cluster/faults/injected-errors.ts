// Builds the error that an injected fault returns in place of the server's
// response: 409 (conflict), 429 (throttled), 500 or 503. Unlike a real API
// server, a fault can fail any method with any of these codes.

import type { HostCall, Outcome } from '../../kernel/host-call.ts';
import {
  ApiError, conflict, internalError, serviceUnavailable, tooManyRequests,
  toStatus,
} from '../../machinery/api/errors.ts';
import { apiRequestOf, fieldsOf, httpRequestOf, textOf } from '../untrusted.ts';

export const REFUSAL_CODES = [409, 429, 500, 503] as const;
export type RefusalCode = (typeof REFUSAL_CODES)[number];

/** Returns the outcome that the client sees. An HTTP call gets a response with
 *  the status code, and any other call fails with the error. */
export function refusalOf(call: HostCall, code: RefusalCode = 500): Outcome {
  const error = toStatus(errorFor(code, objectOf(call)));
  if (fieldsOf(call.request)['http'] === undefined) return { ok: false, error };
  const headers = { 'Content-Type': 'application/json' };
  return { ok: true, value: { code, headers, body: error } };
}

interface Target {
  readonly group: string;
  readonly resource: string;
  readonly name: string;
}

function objectOf(call: HostCall): Target {
  const { group = '', resource = call.to, name, body }
    = apiRequestOf(call) ?? httpRequestOf(call) ?? {};
  // A create request carries the name only in the object's metadata.
  const written = textOf(fieldsOf(fieldsOf(body)['metadata'])['name']);
  return { group, resource, name: name ?? written ?? '' };
}

function errorFor(code: RefusalCode, target: Target): ApiError {
  switch (code) {
    case 409: return conflict(target, target.name);
    case 429:
      return tooManyRequests('Too many requests, please try again later.', 1);
    case 500: return internalError('etcdserver: leader changed');
    case 503:
      return serviceUnavailable(
        'the server is currently unable to handle the request');
  }
}
