// An HTTPS client for tests of `clusterwright cluster`. It authenticates with
// the admin's certificate by default.

import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyPair } from '../../cli/cluster/access/certificates.ts';
import type { Secrets } from '../../cli/cluster/access/secrets.ts';

export interface Target {
  readonly url: string;
  readonly secrets: Pick<Secrets, 'admin'>
    & { readonly authority: Pick<KeyPair, 'cert'> };
}

export interface Asking {
  readonly method?: string;
  /** The request body. A string is sent unchanged, and anything else as
   *  JSON. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** A bearer token to use instead of the admin's certificate. */
  readonly token?: string;
  /** A client certificate to use instead of the admin's, or null for none. */
  readonly certificate?: KeyPair | null;
}

export interface Answer<T> {
  readonly code: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  /** The parsed body, if the response is JSON. */
  readonly json: T;
}

/** A loose response type, with the fields of objects, lists and Statuses that
 *  tests read. */
export interface Loose {
  readonly metadata: {
    readonly name: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly creationTimestamp: string;
  };
  readonly items: readonly Loose[];
  readonly data: Readonly<Record<string, string>>;
  readonly reason: string;
  readonly message: string;
}

/** Sends a request and resolves as soon as the response headers arrive. */
export function open(
  { url, secrets }: Target,
  path: string,
  { body, token, ...asking }: Asking = {},
): Promise<IncomingMessage> {
  const {
    method = body === undefined ? 'GET' : 'POST',
    certificate = token === undefined ? secrets.admin : null,
  } = asking;
  const headers = {
    ...body !== undefined && { 'content-type': 'application/json' },
    ...token !== undefined && { authorization: `Bearer ${token}` },
    ...asking.headers,
  };
  return new Promise((resolve, reject) => {
    request(`${url}${path}`, {
      method, headers, ca: secrets.authority.cert, servername: 'localhost',
      ...certificate,
    }, resolve).on('error', reject)
      .end(typeof body === 'string' ? body : JSON.stringify(body));
  });
}

export async function ask<T = Loose>(
  target: Target,
  path: string,
  asking: Asking = {},
): Promise<Answer<T>> {
  const response = await open(target, path, asking);
  const { statusCode = 0, headers } = response;
  const body = await text(response);
  const isJson = body !== '' && headers['content-type'] === 'application/json';
  const json = (isJson ? JSON.parse(body) : undefined) as T;
  return { code: statusCode, headers, text: body, json };
}

export async function* eventsOf(
  watch: IncomingMessage,
): AsyncGenerator<{ readonly type: string; readonly object: Loose }> {
  for await (const line of createInterface(watch)) yield JSON.parse(line);
}

/** Polls `look` until it returns a truthy value. Only `signal`, usually the
 *  test's timeout, ends the wait early. */
export async function until<T>(
  look: () => T | Promise<T>,
  signal: AbortSignal,
): Promise<NonNullable<T>> {
  for (;;) {
    const found = await look();
    if (found) return found;
    await sleep(20, undefined, { signal });
  }
}
