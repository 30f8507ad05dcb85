// Waits for what machines' disks are made of. In Node it is there at once; the
// page loads it when the first machine asks, and virtual time stands still
// meanwhile. Upstream: nothing; there a disk is there.

import type { LocalCapability } from '../kernel/instance.ts';
import type { Step } from '../kernel/sequence.ts';
import type { Micros } from '../kernel/time.ts';
import { memoryArrives } from '../world/programs/index.ts';

interface Host {
  readonly now: Micros;
  readonly agenda: { add(at: Micros, run: () => Step): unknown };
}

export class MemoryArrival implements LocalCapability {
  readonly #host: Host;

  constructor(host: Host) {
    this.#host = host;
  }

  /** The agenda has the same entries everywhere, so that a run is the same with
   *  and without a wait. */
  call(): { value: unknown; after: Micros } {
    const { agenda, now } = this.#host;
    agenda.add(now, memoryArrives);
    return { value: null, after: 1 };
  }

  send(): void {}
}
