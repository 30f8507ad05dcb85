// The way of Events to the API server. While nobody takes them there, they
// are held in order, and the first is tried again and again.
// Upstream: recordToSink and recordEvent of client-go/tools/record/event.go.
// Different: nobody waits for the answer to a new Event, so one is lost that
// the server was reading when it ended; one that the server has no room for
// is tried again, too; the scheduler's wait for each other as well.

import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import { isNotFound, isRetryable } from '../api/errors.ts';
import type { RealmClock } from '../client/clock.ts';
import type { ApiMessage } from '../contract/request.ts';
import { REQUEST_TIMEOUT_MS } from '../base/timeouts.ts';
import { API } from '../client/transport.ts';
import type { Transport } from '../client/transport.ts';

const TRIES_MAX = 12;
const PAUSE_MS: Millis = 10_000;
/** All further ones are dropped. */
const HELD_MAX = 1_000;

/** An Event as far as sending it goes. */
interface Sent {
  readonly metadata: { readonly name: string; readonly namespace: string };
}
interface Write {
  readonly event: Sent;
  /** A patch of an Event that the server should have. If the server lacks it,
   *  `event` is created instead. */
  readonly change?: object | undefined;
}

export class EventSink {
  readonly #transport: Transport;
  readonly #clock: RealmClock;
  readonly #group: string;
  readonly #held: Write[] = [];

  constructor(transport: Transport, clock: RealmClock, group: string) {
    this.#transport = transport;
    this.#clock = clock;
    this.#group = group;
    transport.realm.onUnsent = (to, request) => {
      if (to !== API) return;
      const { body } = (request as { readonly api: { body: Sent } }).api;
      this.#hold({ event: body });
    };
  }

  create(event: Sent): void {
    if (this.#held.length > 0) this.#hold({ event });
    else this.#transport.realm.send(API, this.#creation(event));
  }

  /** `event` is made there if the server does not know it. */
  patch(event: Sent, change: object): void {
    if (this.#held.length > 0) return this.#hold({ event, change });
    void this.#changed(event, change).catch((error) => {
      if (isNotFound(error)) this.create(event);
      else if (isRetryable(error)) this.#hold({ event, change });
    });
  }

  #hold(write: Write): void {
    if (this.#held.length === HELD_MAX) return;
    this.#held.push(write);
    if (this.#held.length > 1) return;
    this.#transport.realm.spawn('events', () => this.#sendHeld());
  }

  *#sendHeld(): Process {
    const random = this.#transport.realm.random.fork('event-retry');
    // The first one was held because it had been tried.
    let tries = 1;
    while (this.#held.length > 0) {
      // Not all who miss a server come back to it at one time.
      const share = tries === 1 ? random.next() : 1;
      if (tries > 0) yield* this.#clock.sleep(share * PAUSE_MS);
      tries += 1;
      const isOver = yield* this.#write(this.#held[0]!);
      if (!isOver && tries < TRIES_MAX) continue;
      this.#held.shift();
      tries = 0;
    }
  }

  /** Sends one write. Returns false if it is to be tried again. */
  *#write({ event, change }: Write): Process<boolean> {
    try {
      yield* change === undefined
        ? this.#transport.call(this.#creation(event), REQUEST_TIMEOUT_MS)
        : this.#changed(event, change);
      return true;
    } catch (error) {
      const isUnknown = change !== undefined && isNotFound(error);
      return isUnknown ? yield* this.#write({ event }) : !isRetryable(error);
    }
  }

  #creation(body: Sent): ApiMessage {
    const { namespace } = body.metadata;
    return {
      api: {
        verb: 'create', group: this.#group, version: 'v1', resource: 'events',
        namespace, body,
      },
    };
  }

  #changed({ metadata }: Sent, body: object): Call<unknown> {
    const { namespace, name } = metadata;
    return this.#transport.call({
      api: {
        verb: 'patch', group: this.#group, version: 'v1', resource: 'events',
        namespace, name, patchType: 'strategic', body,
      },
    }, REQUEST_TIMEOUT_MS);
  }
}
