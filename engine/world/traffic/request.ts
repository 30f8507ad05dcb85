// The settings for simulated user traffic, supplied by a scenario or the
// calling code.
// Upstream: the flags of a load generator such as fortio.

import type { Key, Millis } from '../../machinery/api/meta.ts';

/** Describes the traffic that a group of users sends. A new request with the
 *  same name replaces the earlier one. */
export interface TrafficRequest {
  /** The name under which this traffic appears in the simulation's event
   *  log. */
  readonly traffic: string;
  /** The Service to send requests to, such as 'default/web'. */
  readonly to?: Key;
  /** A host name or IP address to use instead of `to`. */
  readonly host?: string;
  /** A port number, or the name of a Service port. Defaults to the Service's
   *  first port, or else to 80 (443 with `isTls`). */
  readonly port?: number | string;
  /** The path of each request. Defaults to '/'. */
  readonly path?: string;
  /** True for HTTPS. The users reject a certificate that is not valid for
   *  `host`. */
  readonly isTls?: boolean;
  /** The Pod that sends the requests. By default, they come from outside the
   *  cluster. */
  readonly fromPod?: Key;
  /** The node through which external requests enter. By default, they rotate
   *  among the nodes that respond. */
  readonly through?: string;
  /** Requests per second. Defaults to 10, and 0 stops the traffic. */
  readonly rate?: number;
  /** True to send a single request immediately. */
  readonly once?: boolean;
  /** The timeout for each attempt. Defaults to 1 s. */
  readonly timeoutMs?: Millis;
  /** How many times to retry a failed request. Defaults to 0. */
  readonly retries?: number;
  /** How long a connection is reused for further requests. By default, each
   *  request opens a new connection. */
  readonly keepAliveMs?: Millis;
  /** How long a Pod takes to process each request. Defaults to 0. */
  readonly latencyMs?: Millis;
}
