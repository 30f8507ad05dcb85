// How long a component waits for an answer unless it says otherwise.
// Upstream: --request-timeout and the kubelet's lease controller.

import type { Millis } from '../../kernel/time.ts';

export const REQUEST_TIMEOUT_MS: Millis = 30_000;
/** For requests that take as long as they take: a hundred years. A machine that
 *  is gone ends them, because nothing answers its connection's keep-alive. */
export const ENDLESS_MS: Millis = 100 * 365 * 24 * 3_600_000;
/** A Lease that is renewed late had better be tried again. */
export const LEASE_TIMEOUT_MS: Millis = 10_000;
