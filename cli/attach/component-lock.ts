// A lock, backed by a Lease, that lets only one process at a time replace a
// given component in a real cluster. A process that only reads needs no Lease.

import type { Connection } from './connection.ts';
import type { Owner } from './lease-connection.ts';
import { LeaseHolder } from './lease-holder.ts';
import type { LeaseWait } from './lease-holder.ts';
import type { LeaseName } from './rights.ts';
import type { HostClock } from './wall-clock.ts';

export interface SlotLockOptions {
  readonly connection: Connection;
  readonly clock: HostClock;
  readonly lease: LeaseName;
  /** The holderIdentity. If undefined, no Lease is acquired. */
  readonly identity: string | undefined;
  /** Called when the Lease is lost, after which another process may take
   *  over. */
  readonly lost: () => void;
}

export class SlotLock {
  readonly #options: SlotLockOptions;
  #lease: LeaseHolder | undefined;
  #isHeld = false;
  /** The Lease's owner. Null removes any owner, and undefined keeps it. */
  #owner: Owner | null | undefined;

  constructor(options: SlotLockOptions) {
    this.#options = options;
  }

  /** Whether this process holds the lock. */
  get isHeld(): boolean {
    return this.#isHeld;
  }

  /** Resolves once the Lease is acquired. Until then, `waits` is called with
   *  each reason for the delay. */
  async take(waits: (hindrance: LeaseWait) => void): Promise<void> {
    this.abandon();
    const { identity, lost, ...options } = this.#options;
    if (identity === undefined) {
      this.#isHeld = true;
      return;
    }
    const lease: LeaseHolder = new LeaseHolder({
      ...options, identity, waits,
      lost: () => {
        if (this.#lease !== lease) return;
        this.#isHeld = false;
        lost();
      },
    });
    this.#lease = lease;
    if (this.#owner !== undefined) void this.belongTo(this.#owner);
    await lease.held;
    // The Lease may have been abandoned during the wait.
    if (this.#lease === lease) this.#isHeld = true;
  }

  /** Sets the Lease's owner. If the Lease is never released, it is garbage
   *  collected along with that owner. */
  async belongTo(owner: Owner | null): Promise<void> {
    this.#owner = owner;
    await this.#lease?.belongTo(owner ?? undefined);
  }

  /** Stops renewing at once and lets the Lease expire. */
  abandon(): void {
    this.#isHeld = false;
    this.#lease?.abandon();
    this.#lease = undefined;
  }

  /** Releases the Lease, and resolves once another process can acquire it. */
  async release(): Promise<void> {
    this.#isHeld = false;
    await this.#lease?.release();
  }
}
