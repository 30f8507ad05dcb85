// Writes the engine's responses to HTTP clients.

import { STATUS_CODES } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { HttpResponse } from '../../../engine/entry/served-cluster.ts';
import type { Encoder } from '../server-hooks.ts';

/** Writes the response, unless another response (such as a timeout error) has
 *  already started. */
export function writeAnswer(
  response: ServerResponse,
  { code, headers, body }: HttpResponse,
  encoder?: Encoder,
): void {
  if (response.headersSent) return;
  const encoded = typeof body === 'object' && body !== null
    ? encoder?.answer(body) : undefined;
  const bytes = encoded?.bytes ?? bytesOf(body);
  response.writeHead(code, {
    ...headersOf(headers),
    ...encoded && { 'Content-Type': encoded.type },
    'Content-Length': bytes.length,
  });
  response.end(bytes);
}

/** Rejects a protocol upgrade request and closes its connection. */
export function refuseUpgrade(
  socket: Duplex,
  { code, headers, body }: HttpResponse,
): void {
  const bytes = bytesOf(body);
  const lines = Object.entries({
    ...headersOf(headers), 'Content-Length': bytes.length, Connection: 'close',
  }).map(([name, value]) => `${name}: ${value}\r\n`).join('');
  const head = `HTTP/1.1 ${code} ${STATUS_CODES[code]}\r\n${lines}\r\n`;
  socket.end(Buffer.concat([Buffer.from(head, 'latin1'), bytes]),
    () => socket.destroy());
}

/** Adds the headers that kube-apiserver sends with every response. A Warning
 *  may quote user input, so it is encoded as UTF-8 bytes for Node to write. */
export function headersOf(
  headers: HttpResponse['headers'],
): Record<string, string> {
  const all: Record<string, string> = {
    'Cache-Control': 'no-cache, private', 'X-Content-Type-Options': 'nosniff',
    ...headers,
  };
  if (all['Warning'] !== undefined) {
    all['Warning'] = Buffer.from(all['Warning'].replace(/\p{Cc}/gu, ' '))
      .toString('latin1');
  }
  return all;
}

function bytesOf(body: unknown): Buffer {
  return Buffer.from(
    typeof body === 'string' ? body : `${JSON.stringify(body)}\n`);
}
