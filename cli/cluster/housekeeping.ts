// Limits the memory used by old revisions and Events. Like upstream, the engine
// drops old revisions after five minutes and Events after one hour. But a
// client that writes at full speed would exhaust memory before then.

import type { EntryBody } from '@clusterwright/engine';
import type { Micros } from '../../engine/entry/api-client.ts';
import { weigh } from '../../engine/entry/served-cluster.ts';
import type { Kernel, Revision } from '../../engine/entry/served-cluster.ts';

export interface Bounds {
  /** Old revisions are dropped in batches, called spans. A span ends after this
   *  many writes or bytes, and only the current and previous spans are kept. */
  readonly spanWrites: number;
  readonly spanBytes: number;
  readonly events: number;
}

export const BOUNDS: Bounds = {
  spanWrites: 10_000, spanBytes: 16 * 1024 * 1024, events: 10_000,
};

/** The age at which an Event is deleted. Normally the Event's etcd lease has
 *  expired by then, but Events restored after a restart have no lease. */
const EVENT_MICROS: Micros = 62 * 60 * 1_000_000;
const EVENTS = ['events', 'events.events.k8s.io'];

type Stored = Extract<EntryBody, { readonly kind: 'stored' }>;

interface KeptEvent {
  readonly resource: string;
  readonly rv: Revision;
  /** The simulated time of the Event's last write. Undefined until the next
   *  call of `Housekeeping.tidy` sets it. */
  at: Micros | undefined;
}

export class Housekeeping {
  readonly #bounds: Bounds;
  /** Events by key, least recently written first. */
  readonly #events = new Map<string, KeptEvent>();
  #fresh: KeptEvent[] = [];
  #writes = 0;
  #bytes = 0;
  #revision: Revision = 0;
  /** The revision up to which the next compaction drops history, or 0 if
   *  nothing can be dropped yet. */
  #spanEnd: Revision = 0;

  constructor(bounds: Bounds) {
    this.#bounds = bounds;
  }

  note({ resource, key, rv, before, after }: Stored): void {
    this.#revision = Math.max(this.#revision, rv);
    this.#writes += 1;
    // Count only the object's previous version, because that is the extra
    // memory that the revision history holds after this write.
    if (before !== undefined) this.#bytes += weigh(before);
    if (!EVENTS.includes(resource)) return;
    this.#events.delete(key);
    if (after === undefined) return;
    const event = { resource, rv, at: undefined };
    this.#events.set(key, event);
    this.#fresh.push(event);
  }

  /** Drops excess history and Events. The simulation kernel must be idle. */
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
      // An error only means that the store has already compacted further.
      const request = { forgetUpTo: this.#spanEnd };
      void kernel.ask('kube-apiserver', request, () => {});
    }
    this.#spanEnd = this.#revision;
    this.#writes = 0;
    this.#bytes = 0;
  }
}

/** Builds a transaction that deletes an Event unless it has since been
 *  updated. */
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
