// Sends raw HTTP requests for the scale subresource and the metrics API, which
// have no typed client.
// Upstream: client-go/rest. In this simulator, an error response is returned
// instead of thrown.

import type { Process } from '../../../kernel/process.ts';
import { isApiError } from '../../../machinery/api/errors.ts';
import type { Client, HttpRequest }
  from '../../../machinery/contract/component.ts';

export interface RestResult {
  readonly code: number;
  readonly body: unknown;
  /** The error message, if the request failed. */
  readonly problem?: string;
}

export function* send(
  client: Client,
  request: HttpRequest,
): Process<RestResult> {
  try {
    const { code, body } = yield* client.request(request);
    if (code < 400) return { code, body };
    const { message = String(body) } = body as { readonly message?: string };
    return { code, body, problem: message.trim() };
  } catch (error) {
    if (!isApiError(error)) throw error;
    return { code: error.code, body: undefined, problem: error.message };
  }
}
