// Implements the server side of the SPDY/3.1 subset that client-go uses. The
// client opens streams with headers, and both sides send data on them. kubectl
// tunnels SPDY through a WebSocket for port-forward, and older clients use SPDY
// directly.
// Upstream: moby/spdystream, which has no flow control either.

import { Duplex } from 'node:stream';
import { constants, createDeflate, createInflate } from 'node:zlib';
import type { Deflate, Inflate } from 'node:zlib';
import { DICTIONARY } from './spdy-dictionary.ts';

const HEAD_BYTES = 8;
/** The first two bytes of a control frame: the control bit and version 3. */
const CONTROL = 0x8003;
const [SYN_STREAM, SYN_REPLY, RST_STREAM, PING, GOAWAY] = [1, 2, 3, 6, 7];
const FIN = 1;
/** The size of a SYN_STREAM before its headers: two IDs and a priority. */
const SYN_BYTES = 10;
/** Limits on the memory that one client can make the server use. */
const CONTROL_BYTES_MAX = 4_096;
const STREAMS_MAX = 2_000;
const DATA_BYTES_MAX = 1 << 20;

/** Receives each stream that the client opens. Header names are lowercase. */
export type Accept =
  (stream: Duplex, headers: ReadonlyMap<string, string>) => void;

export class SpdyConnection {
  readonly #socket: Duplex;
  readonly #accept: Accept;
  readonly #streams = new Map<number, Duplex>();
  readonly #inflate = createInflate({ dictionary: DICTIONARY });
  readonly #deflate = createDeflate({ dictionary: DICTIONARY });

  constructor(socket: Duplex, accept: Accept) {
    this.#socket = socket;
    this.#accept = accept;
  }

  /** Serves the connection until it closes or sends invalid SPDY. */
  async serve(): Promise<void> {
    let bytes: Buffer = Buffer.alloc(0);
    try {
      for await (const piece of this.#socket) {
        bytes = Buffer.concat([bytes, piece as Buffer]);
        while (bytes.length >= HEAD_BYTES) {
          const length = bytes.readUIntBE(5, 3);
          const most = bytes[0]! < 0x80 ? DATA_BYTES_MAX : CONTROL_BYTES_MAX;
          if (length > most) return;
          if (bytes.length < HEAD_BYTES + length) break;
          await this.#receive(bytes.subarray(0, HEAD_BYTES + length));
          bytes = bytes.subarray(HEAD_BYTES + length);
        }
      }
    } catch {
      // There is no way to report this: the client is gone or not using SPDY.
    } finally {
      for (const stream of this.#streams.values()) stream.destroy();
      for (const each of [this.#socket, this.#inflate, this.#deflate]) {
        each.destroy();
      }
    }
  }

  async #receive(frame: Buffer): Promise<void> {
    const isLast = (frame[4]! & FIN) !== 0;
    const body = frame.subarray(HEAD_BYTES);
    if (frame[0]! < 0x80) {
      const stream = this.#streams.get(frame.readUInt32BE());
      if (stream === undefined || stream.readableEnded) return;
      if (stream.readableLength > DATA_BYTES_MAX) throw new Error('flooded');
      if (body.length > 0) stream.push(body);
      if (isLast) stream.push(null);
      return;
    }
    if (frame.readUInt16BE() !== CONTROL) throw new Error('no SPDY/3');
    switch (frame.readUInt16BE(2)) {
      case SYN_STREAM: return this.#open(body, isLast);
      case RST_STREAM:
        return void this.#streams.get(body.readUInt32BE())?.destroy();
      case PING: return void this.#socket.write(frame);
      case GOAWAY: return void this.#socket.end();
      default: return undefined;
    }
  }

  async #open(body: Buffer, isLast: boolean): Promise<void> {
    const id = body.readUInt32BE();
    if (this.#streams.size >= STREAMS_MAX || this.#streams.has(id)) {
      throw new Error('too many streams');
    }
    const headers = headersIn(
      await flushed(this.#inflate, body.subarray(SYN_BYTES)));
    // The SYN_REPLY has no headers, so its header block is just a 32-bit count
    // of 0.
    const none = await flushed(this.#deflate, Buffer.alloc(4));
    this.#send(CONTROL * 0x10000 + SYN_REPLY, 0,
      Buffer.concat([body.subarray(0, 4), none]));
    const stream = new Duplex({
      read: () => {},
      write: (bytes: Buffer, _, done) => {
        for (let at = 0; at < bytes.length; at += DATA_BYTES_MAX) {
          const end = at + DATA_BYTES_MAX;
          this.#send(id, 0, bytes.subarray(at, end),
            end < bytes.length ? undefined : done);
        }
        if (bytes.length === 0) done();
      },
      final: (done) => this.#send(id, FIN, Buffer.alloc(0), done),
    });
    stream.on('error', () => {}).on('close', () => this.#streams.delete(id));
    this.#streams.set(id, stream);
    if (isLast) stream.push(null);
    this.#accept(stream, headers);
  }

  /** Sends a frame. `first` is a stream ID, or a control frame's version and
   *  type. */
  #send(first: number, flags: number, body: Buffer, sent?: () => void): void {
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeUInt32BE(first);
    head.writeUInt8(flags, 4);
    head.writeUIntBE(body.length, 5, 3);
    if (this.#socket.writable) {
      this.#socket.write(Buffer.concat([head, body]), () => sent?.());
    } else sent?.();
  }
}

/** Passes one header block through the connection's persistent zlib stream. */
function flushed(zlib: Deflate | Inflate, block: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const pieces: Buffer[] = [];
    const keep = (piece: Buffer): void => { pieces.push(piece); };
    zlib.on('data', keep).on('error', reject);
    zlib.write(block);
    zlib.flush(constants.Z_SYNC_FLUSH, () => setImmediate(() => {
      zlib.off('data', keep);
      if (!zlib.destroyed) zlib.off('error', reject);
      resolve(Buffer.concat(pieces));
    }));
  });
}

/** Parses a header block: a count, then length-prefixed names and values. */
function headersIn(block: Buffer): ReadonlyMap<string, string> {
  let at = 4;
  const next = (): string => {
    const start = at + 4;
    at = start + block.readUInt32BE(at);
    return block.toString('utf8', start, at);
  };
  const headers = new Map<string, string>();
  for (let left = block.readUInt32BE(); left > 0; left -= 1) {
    headers.set(next().toLowerCase(), next());
  }
  return headers;
}
