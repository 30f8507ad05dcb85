// Streams one watch's events as fast as its client reads them, and closes the
// watch if the client falls behind.
// Upstream: apiserver/pkg/endpoints/handlers/watch.go and
// storage/cacher/cache_watcher.go.

import type { ServerResponse } from 'node:http';
import type { Outcome } from '../../../engine/entry/api-client.ts';
import { responseOf } from '../access/authenticated-client.ts';
import type { Listener } from '../gateway.ts';
import type { Encoder } from '../server-hooks.ts';
import { JSON_TYPE, responseTo } from '../http-errors.ts';
import { headersOf, writeAnswer } from './write-response.ts';
import type { Limits } from './limits.ts';

/** Caches each event's encoding and content type, for all watches to share. */
const encoded = new WeakMap<object, { type: string; bytes: Uint8Array }>();

export interface WatchOptions {
  readonly response: ServerResponse;
  readonly encoder: Encoder | undefined;
  readonly limits: Limits;
  /** Called when the watch is closed because its client is too slow. */
  readonly dropped: () => void;
}

export class WatchStream implements Required<Listener> {
  readonly #options: WatchOptions;
  /** The events still to be sent, starting at index `#next`. The objects are
   *  shared with the watch cache, so queuing them takes almost no memory. */
  #events: object[] = [];
  #next = 0;
  /** When the socket last became full, or undefined while it is writable. */
  #blockedAt: number | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isEnding = false;

  constructor(options: WatchOptions) {
    this.#options = options;
    options.response.on('close', () => clearTimeout(this.#timer));
    options.response.on('drain', () => {
      this.#blockedAt = undefined;
      this.#write();
    });
  }

  answer(outcome: Outcome): void {
    const { response, encoder } = this.#options;
    const answer = responseOf(outcome);
    if (answer.code !== 200) return writeAnswer(response, answer);
    response.writeHead(200, {
      ...headersOf(answer.headers),
      'Content-Type': encoder?.watchType ?? JSON_TYPE,
    });
    response.flushHeaders();
  }

  push(items: readonly unknown[]): void {
    for (const item of items) this.#events.push(item as object);
    this.#write();
  }

  closed(): void {
    const { response } = this.#options;
    this.#isEnding = true;
    if (response.headersSent) return this.#write();
    writeAnswer(response, responseTo({
      kernel: 'reset', message: 'the watch ended before it began',
    }));
  }

  get #waiting(): number {
    return this.#events.length - this.#next;
  }

  #write(): void {
    const { response } = this.#options;
    if (response.writableEnded || response.destroyed) return;
    try {
      while (this.#blockedAt === undefined && this.#waiting > 0) {
        const bytes = this.#bytesOf(this.#events[this.#next]!);
        this.#next += 1;
        if (!response.write(bytes)) this.#blockedAt = performance.now();
      }
    } catch (error) {
      // An encoding error closes only this watch.
      response.destroy(error as Error);
      return;
    }
    if (this.#next >= this.#waiting) {
      this.#events = this.#events.slice(this.#next);
      this.#next = 0;
    }
    if (this.#blockedAt !== undefined) this.#lookLater();
    else if (this.#isEnding) response.end();
  }

  #lookLater(): void {
    if (this.#timer !== undefined) return;
    const { response, limits, dropped } = this.#options;
    const before = this.#waiting;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#blockedAt === undefined) return;
      const isLosing = before > limits.backlog && this.#waiting >= before;
      const isStuck = performance.now() - this.#blockedAt > limits.requestMs;
      if (!isLosing && !isStuck) return this.#lookLater();
      dropped();
      response.destroy();
    }, limits.catchUpMs);
  }

  #bytesOf(event: object): Uint8Array {
    const { encoder } = this.#options;
    const type = encoder?.watchType ?? JSON_TYPE;
    const known = encoded.get(event);
    if (known?.type === type) return known.bytes;
    const bytes = encoder?.event(event)
      ?? Buffer.from(`${JSON.stringify(event)}\n`);
    encoded.set(event, { type, bytes });
    return bytes;
  }
}
