// Bounds what a cluster remembers. The engine forgets old revisions after five
// minutes and Events after an hour, as upstream does, and a client that writes
// as fast as it can fills any memory before that.

import type { EntryBody } from '@clusterwright/engine';
import type { Micros } from '../../engine/entry/client.ts';
import { weigh } from '../../engine/entry/serving.ts';
import type { Kernel, Revision } from '../../engine/entry/serving.ts';

export interface Bounds {
  /** Writes, or bytes of them, that make one span of history. The last whole
   *  span and the one that has begun are kept. */
  readonly spanWrites: number;
  readonly spanBytes: number;
  readonly events: number;
}

export const BOUNDS: Bounds = {
  spanWrites: 10_000, spanBytes: 16 * 1024 * 1024, events: 10_000,
};

/** Age at which an Event is removed here. Its lease has ended by then, unless
 *  the Event is from before a restart and has none. */
const EVENT_MICROS: Micros = 62 * 60 * 1_000_000;
const EVENTS = ['events', 'events.events.k8s.io'];

type Stored = Extract<EntryBody, { readonly kind: 'stored' }>;

interface KeptEvent {
  readonly resource: string;
  readonly rv: Revision;
  /** Time at which it was written; undefined until the next `tidy`. */
  at: Micros | undefined;
}

export class Housekeeping {
  readonly #bounds: Bounds;
  /** Events by their key, the one that was written longest ago first. */
  readonly #events = new Map<string, KeptEvent>();
  #fresh: KeptEvent[] = [];
  #writes = 0;
  #bytes = 0;
  #revision: Revision = 0;
  /** Last revision of the last whole span; 0 while there is none. */
  #spanEnd: Revision = 0;

  constructor(bounds: Bounds) {
    this.#bounds = bounds;
  }

  note({ resource, key, rv, before, after }: Stored): void {
    this.#revision = Math.max(this.#revision, rv);
    this.#writes += 1;
    // History costs only the memory of what a write replaces.
    if (before !== undefined) this.#bytes += weigh(before);
    if (!EVENTS.includes(resource)) return;
    this.#events.delete(key);
    if (after === undefined) return;
    const event = { resource, rv, at: undefined };
    this.#events.set(key, event);
    this.#fresh.push(event);
  }

  /** Drops what the cluster has too much of. The kernel has to stand still. */
  tidy(kernel: Kernel<object>): void {
    this.#dropHistory(kernel);
    for (const event of this.#fresh) event.at = kernel.now;
    this.#fresh = [];
    for (const [key, event] of this.#events) {
      const isYoung = kernel.now - event.at! < EVENT_MICROS;
      if (isYoung && this.#events.size <= this.#bounds.events) break;
      this.#events.delete(key);
      void kernel.ask('etcd', removalOf(key, event), () => {});
    }
  }

  #dropHistory(kernel: Kernel<object>): void {
    const { spanWrites, spanBytes } = this.#bounds;
    if (this.#writes < spanWrites && this.#bytes < spanBytes) return;
    if (this.#spanEnd > 0) {
      // Refusals mean that the store's own compaction has come further.
      const request = { forgetUpTo: this.#spanEnd };
      void kernel.ask('kube-apiserver', request, () => {});
    }
    this.#spanEnd = this.#revision;
    this.#writes = 0;
    this.#bytes = 0;
  }
}

/** Deletes an Event unless it was written again meanwhile. */
function removalOf(key: string, { resource, rv }: KeptEvent): object {
  const stored = `/registry/events/${key}`;
  return {
    txn: {
      compares: [{ key: stored, target: 'modRevision', is: '=', value: rv }],
      then: [{ op: 'delete', key: stored }],
      otherwise: [],
      origin: { by: 'etcd', verb: 'delete', resource, key },
    },
  };
}
