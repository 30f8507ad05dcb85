// The HTTP client shared by curl and wget. It handles URLs, a custom Host
// header, --resolve overrides and redirects.
// Upstream: curl, and busybox's wget.

import type { Process } from '../../../kernel/process.ts';
import { defined } from '../../../machinery/api/defined.ts';
import type { Millis } from '../../../machinery/api/meta.ts';
import type { Container } from '../container.ts';
import type { ConnectResult } from '../network/connect.ts';

export interface Url {
  readonly host: string;
  readonly port: number;
  readonly path: string;
  readonly isTls: boolean;
}

export interface FetchOptions {
  readonly timeoutMs: Millis;
  /** Raw request headers, such as 'Host: tickets.example'. */
  readonly headers: readonly string[];
  /** The values of curl's --resolve, such as 'tickets.example:80:10.96.0.5'. */
  readonly resolve?: readonly string[];
  /** True to skip TLS certificate verification. */
  readonly isInsecure: boolean;
  readonly followsRedirects: boolean;
}

export interface Fetched extends ConnectResult {
  /** The final URL, after any redirect. */
  readonly url: Url;
}

/** Fetches a URL. It follows at most one redirect, because the only redirects
 *  in the cluster go from HTTP to HTTPS. */
export function* fetchUrl(
  container: Container,
  text: string,
  options: FetchOptions,
): Process<Fetched> {
  const first = yield* ask(container, urlOf(text), options);
  return first.location === undefined || !options.followsRedirects
    ? first : yield* ask(container, urlOf(first.location), options);
}

function* ask(
  container: Container,
  url: Url,
  { timeoutMs, headers, resolve = [], isInsecure }: FetchOptions,
): Process<Fetched> {
  const { host, port, path } = url;
  const [named = host] = headers.flatMap((header) =>
    /^host:\s*([^:\s]+)/i.exec(header)?.[1] ?? []);
  const [address = host] = resolve.map((entry) => entry.split(/[:,]/))
    .filter(([name, at]) => (name === host || name === '*') && at === `${port}`)
    .map(([, , ip]) => ip);
  const tls = url.isTls && defined({
    isTls: true as const, serverName: host, isInsecure: isInsecure || undefined,
  });
  const reached = yield* container.host.reach(container, {
    host: address, port, timeoutMs, http: { path, host: named, ...tls },
  });
  return { ...reached, url };
}

function urlOf(text: string): Url {
  const [, scheme, host = '', port, path = '/']
    = /^(?:(\w+):\/\/)?([^/:]*)(?::(\d+))?(\/.*)?$/.exec(text) ?? [];
  const isTls = scheme === 'https';
  return { host, port: Number(port ?? (isTls ? 443 : 80)), path, isTls };
}
