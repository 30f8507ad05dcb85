// Limits on the resources that clients may use. All durations are in real time,
// regardless of the cluster's speed.

export interface Limits {
  /** The maximum size of a request body. Upstream: MaxRequestBodyBytes. */
  readonly bodyBytes: number;
  /** The timeout for the TLS handshake, and separately for request headers. */
  readonly headersMs: number;
  /** The time allowed for a request, from its headers until the client has read
   *  the response. Also how long a client may stop reading a watch. Upstream:
   *  --request-timeout. */
  readonly requestMs: number;
  /** The maximum number of concurrent requests; system:masters is exempt.
   *  Upstream: --max-requests-inflight plus
   *  --max-mutating-requests-inflight. */
  readonly inFlight: number;
  readonly watches: number;
  /** The maximum number of events queued for one watch. A longer queue must
   *  shrink within `catchUpMs`, or the watch is closed. Upstream: a
   *  cacheWatcher's queue. */
  readonly backlog: number;
  readonly catchUpMs: number;
}

export const LIMITS: Limits = {
  bodyBytes: 3 * 1024 * 1024,
  headersMs: 32_000,
  requestMs: 60_000,
  inFlight: 600,
  watches: 10_000,
  backlog: 1_000,
  catchUpMs: 2_000,
};
