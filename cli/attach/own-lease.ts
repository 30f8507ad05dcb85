// One at a time: whoever attaches a file in the place of a component holds a
// Lease of that place, renews it, and gives it back at the end.
// Upstream: the Leases of kube-controller-manager and kube-scheduler, with
// the same times.

import {
  apiErrors, createContext, fieldsOf, humanDuration, LeaderElector, localRealm,
  Realm, textOf,
} from '../../engine/entry/client.ts';
import type { ComponentContext, Lease } from '../../engine/entry/client.ts';
import { ApiWire } from './api-wire.ts';
import type { WireObserver } from './api-wire.ts';
import type { Connection } from './connection.ts';
import { LeaseWire } from './lease-wire.ts';
import type { Owner } from './lease-wire.ts';
import { leaseRights } from './rights.ts';
import type { LeaseName } from './rights.ts';
import type { HostClock } from './wall-clock.ts';
import { WallHost } from './wall-host.ts';

/** Why a Lease is not ours yet. */
export interface Hindrance {
  /** 'a@lab is attached here' */
  readonly why: string;
  /** Whether somebody else has it, or had it last. */
  readonly isTaken: boolean;
  /** How long it takes at most, if that is known. */
  readonly seconds?: number;
}

export interface OwnLeaseOptions {
  readonly connection: Connection;
  readonly clock: HostClock;
  readonly lease: LeaseName;
  /** Unique, and tells other people who it is. */
  readonly identity: string;
  /** The same may be told several times. */
  readonly waits: (hindrance: Hindrance) => void;
  /** It is ours no longer. */
  readonly lost: () => void;
}

/** A Lease of 15 s is free after that and one more look. */
const FREE_SECONDS = 20;

export class OwnLease {
  /** Resolves once it is ours. */
  readonly held: Promise<void>;
  readonly #options: OwnLeaseOptions;
  readonly #host: WallHost;
  readonly #wire: LeaseWire;
  #hold!: () => void;
  #seen: Lease['spec'] | undefined;

  constructor(options: OwnLeaseOptions) {
    const { connection, clock, lease } = options;
    this.#options = options;
    this.held = new Promise((resolve) => {
      this.#hold = resolve;
    });
    const slot = 'leader election';
    const realm = new Realm((each) => {
      const ctx = createContext(each, { name: slot });
      this.#elect(ctx);
    }, apiErrors);
    this.#wire = new LeaseWire(new ApiWire({
      connection, slot, rights: leaseRights(lease), isDry: false,
      observer: this.#observer(), now: clock.now,
      // Six requests in ten seconds need nobody to hold them back.
      turnstile: () => Promise.resolve(),
    }));
    this.#host = new WallHost({
      realm: localRealm(realm), clock, wire: this.#wire,
      boot: { name: slot, seed: options.identity, data: {} },
      observer: { said() {}, unhandled() {} },
    });
    this.#host.start();
  }

  /** It goes when its owner goes; without one it stays. */
  belongTo(owner: Owner | undefined): Promise<void> {
    return this.#wire.belongTo(owner);
  }

  /** Gives it back, so that nobody has to wait for its end. */
  async release(): Promise<void> {
    this.#host.stop();
    await this.#host.ended;
    await this.#wire.release(this.#options.identity);
  }

  /** At once: it runs out by itself. */
  abandon(): void {
    this.#host.end({ how: 'stopped' });
    this.#wire.end();
  }

  #elect(ctx: ComponentContext): void {
    const { identity, lease: { namespace, name }, lost } = this.#options;
    const elector = new LeaderElector(ctx, {
      lease: `${namespace}/${name}`, identity,
      onStartedLeading: () => this.#hold(),
      // Whoever is told may end this realm, which is in a turn.
      onStoppedLeading: () => queueMicrotask(lost),
    });
    ctx.spawn('election', () => elector.run());
    ctx.onStop(() => elector.release());
  }

  /** Tells who has the Lease, or that it cannot be had for another reason:
   *  its namespace is not there, or its like are forbidden. */
  #observer(): WireObserver {
    const { lease: { namespace, name }, waits } = this.#options;
    return {
      saw: (_request, [lease]) => this.#see(lease as Lease),
      answered({ verb }, outcome) {
        if (outcome.ok) return;
        const { code, message } = fieldsOf(outcome.error);
        // Others are quicker, or there is none yet.
        if (code === 409 || (code === 404 && verb === 'get')) return;
        const reason = textOf(message) ?? 'no reason given';
        const why = `the Lease ${namespace}/${name} cannot be had: ${reason}`;
        waits({ why, isTaken: false });
      },
    };
  }

  /** Clocks differ, and whoever was killed gave nothing back: only a renewal
   *  that comes in proves that somebody is there. */
  #see({ spec }: Lease): void {
    const { clock, identity, lease, waits } = this.#options;
    const { holderIdentity: holder = '', renewTime = '' } = spec;
    const before = this.#seen;
    this.#seen = spec;
    if (holder === '' || holder === identity) return;
    const place = `(Lease ${lease.namespace}/${lease.name})`;
    if (before?.holderIdentity !== holder) {
      const silentMs = clock.wall() / 1_000 - Date.parse(renewTime);
      const ago = humanDuration(Math.max(0, silentMs));
      waits({
        why: `${holder} was attached here until ${ago} ago, and may still be `
          + place,
        isTaken: true, seconds: FREE_SECONDS,
      });
    } else if (before.renewTime !== renewTime) {
      waits({ why: `${holder} is attached here ${place}`, isTaken: true });
    }
  }
}
