// Retries a request when the server responds with Retry-After.
// Upstream: client-go/rest/with_retry.go, which also retries reads after a
// broken connection. Here the component receives the connection error, as it
// does in the simulated cluster, and its informers retry by themselves.

import { setTimeout as wait } from 'node:timers/promises';
import type { Patience } from './connection.ts';

const RETRIES_MAX = 10;

/** The status and headers of a response, whose body may still be unread. */
interface Head {
  readonly code?: number;
  readonly statusCode?: number | undefined;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  /** Discards the unread body. */
  resume?(): unknown;
}

/** Returns the first response that does not ask for a retry, or the last one if
 *  time or retries run out. The timeout in `patience` covers all attempts and
 *  the waits between them. Rejects if `send` does. */
export async function withRetries<T extends Head>(
  patience: Patience,
  send: (patience: Patience) => Promise<T>,
): Promise<T> {
  const { timeoutMs, signal } = patience;
  const until = performance.now() + timeoutMs;
  for (let retries = 0; ; retries += 1) {
    const leftMs = Math.max(0, until - performance.now());
    const answer = await send({ ...patience, timeoutMs: leftMs });
    const seconds = secondsAsked(answer);
    const again = performance.now() + (seconds ?? Infinity) * 1000;
    if (again >= until || retries === RETRIES_MAX) return answer;
    answer.resume?.();
    await wait((seconds ?? 0) * 1000, undefined, { signal });
  }
}

/** Returns the Retry-After seconds of a 429 or 5xx response, if present. */
function secondsAsked(
  { code, statusCode = code ?? 0, headers }: Head,
): number | undefined {
  if (statusCode !== 429 && statusCode < 500) return undefined;
  const after = headers['retry-after'];
  return typeof after === 'string' && /^\d+$/.test(after)
    ? Number(after) : undefined;
}
