// Waits for memfs, the library behind the simulated machines' file systems.
// Node.js loads memfs up front. A browser loads it on first use, and virtual
// time is paused meanwhile. Upstream: no equivalent.

import type { LocalCapability } from '../kernel/instance.ts';
import type { Step } from '../kernel/sequence.ts';
import type { Micros } from '../kernel/time.ts';
import { memoryArrives } from '../world/programs/index.ts';

interface Host {
  readonly now: Micros;
  readonly agenda: { add(at: Micros, run: () => Step): unknown };
}

export class MemfsLoader implements LocalCapability {
  readonly #host: Host;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Schedules the same event whether or not memfs is loaded yet, so that the
   *  run is identical in both cases. */
  call(): { value: unknown; after: Micros } {
    const { agenda, now } = this.#host;
    agenda.add(now, memoryArrives);
    return { value: null, after: 1 };
  }

  send(): void {}
}
