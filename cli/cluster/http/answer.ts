// Writes the engine's answers to clients.

import { STATUS_CODES } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { HttpResponse } from '../../../engine/entry/serving.ts';
import type { Encoder } from '../plugs.ts';

/** Writes the answer, unless the response has begun, as after a time-out. */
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

/** Answers a request for another protocol, and closes its connection. */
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

/** Adds what kube-apiserver says with every answer. A Warning may quote what a
 *  user wrote: it goes out as UTF-8, which Node takes as single bytes. */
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
