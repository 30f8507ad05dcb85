// Serves `kubectl logs -f` by long-polling the engine for a container's next
// lines and streaming them. The engine's own HTTP endpoint would respond only
// after the container exits.
// Upstream: pkg/registry/core/pod/rest/log.go.

import type { ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import type { ApiRequest, parseUrl }
  from '../../../../engine/entry/api-client.ts';
import { logOptionsOf } from '../../../../engine/entry/wire-protocols.ts';
import type { LogOptions, LogOutcome }
  from '../../../../engine/entry/wire-protocols.ts';
import type { Sender } from '../../access/authenticated-client.ts';
import { headersOf } from '../../http/write-response.ts';
import { Refusal } from '../../http-errors.ts';
import { bytesOf } from './byte-text.ts';
import { messageOf, podAsker } from './pod-subresources.ts';
import type { AskPod } from './pod-subresources.ts';

/** How long one poll waits for new lines. It must be below the server's
 *  one-minute request timeout. */
const WAIT_MS = 30_000;

export async function followLog(
  about: ApiRequest,
  { query }: ReturnType<typeof parseUrl>,
  response: ServerResponse,
  sender: Sender,
): Promise<void> {
  const ask = podAsker(sender, about);
  let options: LogOptions;
  try {
    options = logOptionsOf(query);
  } catch (error) {
    throw new Refusal(400, 'BadRequest', messageOf(error));
  }
  const first = await ask<LogOutcome>('log', options);
  response.writeHead(200, headersOf({ 'Content-Type': 'text/plain' }))
    .flushHeaders();
  await pipeline(linesFrom(ask, options, first), response);
}

/** Yields the log, starting with the chunk `first`, until the container exits.
 *  Empty chunks are yielded too, so that the caller can stop when the client
 *  has disconnected. */
export async function* linesFrom(
  ask: AskPod,
  options: LogOptions,
  first: LogOutcome,
): AsyncGenerator<Buffer> {
  let left = options.limitBytes ?? Infinity;
  for (let part = first; ;) {
    const bytes = bytesOf(part.text).subarray(0, left);
    left -= bytes.length;
    yield bytes;
    if (part.isOver || left <= 0) return;
    const next = await ask<LogOutcome>('log',
      { ...options, from: part.next, waitMs: WAIT_MS }).catch(() => undefined);
    // As upstream, the log stream just ends when its Pod or node is gone.
    if (next === undefined) return;
    part = next;
  }
}
