// Reads a request's body.

import type { IncomingMessage } from 'node:http';
import type { Decoded } from '../server-hooks.ts';
import { Refusal } from '../http-errors.ts';

/** Rejects with a 413 if the body is too large, or a 400 if it is truncated. An
 *  oversized body is drained, so that the client can read the response. */
export function readBody(
  request: IncomingMessage,
  bytesMax: number,
): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let chunks: Buffer[] = [];
    let size = 0;
    const refuse = (): void => {
      request.off('data', take).resume();
      chunks = [];
      reject(new Refusal(413, 'RequestEntityTooLarge',
        `Request entity too large: limit is ${bytesMax}`));
    };
    const take = (chunk: Buffer): void => {
      size += chunk.length;
      if (size > bytesMax) refuse();
      else chunks.push(chunk);
    };
    request.on('data', take);
    request.on('end', () => resolve(Buffer.concat(chunks)));
    request.on('error', () =>
      reject(new Refusal(400, 'BadRequest', 'unexpected EOF')));
    if (Number(request.headers['content-length']) > bytesMax) refuse();
  });
}

/** Leaves JSON and YAML bodies as text, because the engine parses both and
 *  reports syntax errors with upstream's messages. */
export function decodeText(type: string, bytes: Buffer): Decoded {
  const media = type.split(';')[0]!.trim().toLowerCase();
  return { type: media, body: bytes.toString('utf8') };
}
