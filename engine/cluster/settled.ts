// When a cluster is quiet: nothing is going on. Whether it has what was asked
// for is another question, which converged.ts answers.

import type { Kernel } from '../kernel/kernel.ts';
import { MICROS_PER_SECOND } from '../kernel/time.ts';
import type { Micros } from '../kernel/time.ts';
import type { EntryBody } from '../machinery/contract/journal.ts';

/** As long as the slowest loop that notices something: a relist of the
 *  kubelet's, a probe without settings of its own is slower but is not
 *  waited for. */
const QUIET_MICROS: Micros = 3 * MICROS_PER_SECOND;

/** Quiet: for three virtual seconds nothing but Leases and Events about
 *  them was stored, and no component waits for anything but its period. */
export class QuietWatch {
  readonly #kernel: Kernel<EntryBody>;
  #seen: number;
  #lastWorkAt: Micros;

  constructor(kernel: Kernel<EntryBody>) {
    this.#kernel = kernel;
    this.#seen = kernel.journal.length;
    this.#lastWorkAt = kernel.now;
  }

  readonly isThere = (): boolean => {
    const { journal, now, agenda } = this.#kernel;
    for (; this.#seen < journal.length; this.#seen += 1) {
      const entry = journal.entry(this.#seen);
      const isWork = entry?.kind === 'process'
        || (entry?.kind === 'stored' && !isHeartbeat(entry.resource));
      if (isWork) this.#lastWorkAt = now;
    }
    if (agenda.work > 0) return false;
    return now - this.#lastWorkAt >= QUIET_MICROS;
  };

  /** Nothing need be on the agenda when the quiet time is over. */
  nextLook(end: Micros): Micros {
    const next = this.#lastWorkAt + QUIET_MICROS;
    const { now } = this.#kernel;
    return Math.min(end, next > now ? next : now + MICROS_PER_SECOND);
  }
}

function isHeartbeat(resource: string): boolean {
  return resource.startsWith('leases') || resource === 'nodes';
}
