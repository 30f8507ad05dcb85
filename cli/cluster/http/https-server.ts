// Creates the HTTPS server, with its certificate, its connection timeouts, and
// the paths on which a protocol upgrade is allowed.

import { createServer } from 'node:https';
import type { Server } from 'node:https';
import { serverCertificate } from '../access/certificates.ts';
import type { KeyPair } from '../access/certificates.ts';
import type { Limits } from './limits.ts';

const STREAMS = /^[^?]*\/pods\/[^/?]+\/(exec|attach|portforward)(\?|$)/;
/** The idle time before TCP keepalive probes start. If the client is gone, its
 *  watches are closed. */
const PROBE_MS = 15_000;
/** The timeout for idle connections. It is longer than the idle timeout of Go
 *  clients, so that they never send a request on a connection that the server
 *  is closing. */
const IDLE_MS = 120_000;

export function httpsServer(
  authority: KeyPair,
  hosts: readonly string[],
  { headersMs, requestMs }: Limits,
  upgrades: boolean,
): Server {
  return createServer({
    ...serverCertificate(authority, hosts),
    // A client certificate is optional, because a client may use a token.
    ca: authority.cert, requestCert: true, rejectUnauthorized: false,
    handshakeTimeout: headersMs,
    headersTimeout: headersMs,
    connectionsCheckingInterval: Math.ceil(headersMs / 8),
    // Cuts off a body that keeps trickling in after its request was rejected.
    // For all other requests, the handler's own timeout fires first.
    requestTimeout: headersMs + requestMs,
    keepAliveTimeout: IDLE_MS,
    noDelay: true,
    keepAlive: true,
    keepAliveInitialDelay: PROBE_MS,
    shouldUpgradeCallback: ({ url = '' }) => upgrades && STREAMS.test(url),
  });
}
