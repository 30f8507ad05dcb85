// Requests by their addresses: a scale and metrics have no client of their own.
// Upstream: client-go/rest. Different: a refusal is an answer.

import type { Process } from '../../../kernel/process.ts';
import { isApiError } from '../../../machinery/api/errors.ts';
import type { Client, HttpRequest }
  from '../../../machinery/contract/component.ts';

export interface Answer {
  readonly code: number;
  readonly body: unknown;
  /** Sentence of a server that refused. */
  readonly problem?: string;
}

export function* send(client: Client, request: HttpRequest): Process<Answer> {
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
