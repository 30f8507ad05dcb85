// Keeps a component at work in a real cluster. What it knows may become too
// old, because the server was away or this machine slept. Then it is ended
// and begins anew with empty caches, once the server answers. All the while it
// holds the Lease of its place. A kubelet goes on without a server.
// Upstream: a controller manager ends itself, and the kubelet starts it again.

import type { RealmEnd } from '@clusterwright/engine';
import { Backoff, createRandom, MICROS_PER_MS }
  from '../../engine/entry/client.ts';
import type { Boot, Millis } from '../../engine/entry/client.ts';
import { ApiWire } from './api-wire.ts';
import type { Connection } from './connection.ts';
import { Freshness } from './freshness.ts';
import type { Loss } from './freshness.ts';
import { LessImportant } from './less-important.ts';
import type { Hindrance } from './own-lease.ts';
import { Place } from './place.ts';
import type { Report } from './report.ts';
import { OwnNode } from './node/own-node.ts';
import { OwnPods } from './own-pods.ts';
import { OwnSets } from './own-sets.ts';
import { VirtualNode } from './node/virtual-node.ts';
import { leaseOf, mayEvict, nodeNameIn, REPLICASETS } from './rights.ts';
import { SafeWire } from './safe-wire.ts';
import type { SlotChoice } from './slot-choice.ts';
import { turnstile } from './turnstile.ts';
import { Unable } from './unable.ts';
import type { HostClock } from './wall-clock.ts';
import { WallHost } from './wall-host.ts';
import type { End, Host } from './wall-host.ts';

export interface SupervisorOptions {
  readonly choice: SlotChoice;
  readonly connection: Connection;
  readonly clock: HostClock;
  readonly report: Report;
  readonly isDry: boolean;
  /** Who holds the Lease of the slot. Without one none is held, as whoever
   *  writes nothing needs none. */
  readonly identity?: string | undefined;
  /** A fresh realm of the file, and what it is told at its start. */
  readonly realm: () => RealmEnd;
  readonly boot: () => Boot;
}

/** How often a server that is away is asked whether it is back. */
const ASK_MS: Millis = 2_000;
const ASK_TIMEOUT_MS: Millis = 5_000;
/** Before each new start. A server that has just come back may not know its
 *  roles yet, and one that refuses a watch for good is asked ever less. */
const PAUSES = {
  baseMs: 1_000, capMs: 60_000, jitter: 0, resetAfterMs: 120_000,
};

/** So long the Lease is sought once more at the end. */
const REGAIN_MS: Millis = 5_000;

/** A kubelet has more to do than to wait for a write, and tries again. */
const NODE_WAIT_MS: Millis = 2_000;

const STOPPED: End = { how: 'stopped' };
const DEAF: Loss = { kind: 'deaf' };

export class Supervisor {
  /** Settles once, and never rejects. */
  readonly ended: Promise<End>;
  readonly #options: SupervisorOptions;
  readonly #pauses = new Backoff(PAUSES, createRandom(''));
  /** Ends what is waited for between two starts. */
  readonly #waits = new AbortController();
  readonly #stopped: Promise<void>;
  /** Of a kubelet. */
  readonly #node: VirtualNode | undefined;
  readonly #place: Place;
  #host: Host | undefined;
  #left: Promise<void> | undefined;
  /** Ends the component that is at work, since it may not go on. */
  #lose: (loss: Loss) => void = () => {};
  #settle!: (end: End) => void;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    const { choice: { slot, schedulerName }, identity } = options;
    const name = nodeNameIn(slot);
    this.#place = new Place({
      ...options, identity, lease: leaseOf(slot, schedulerName),
      lost: () => this.#displaced(),
    });
    this.#node = name === undefined ? undefined : new VirtualNode({
      ...options, name,
      owns: (node) => void this.#place.belongTo(node ?? null),
    });
    this.ended = new Promise((resolve) => {
      this.#settle = resolve;
    });
    this.#stopped = new Promise((resolve) => {
      this.#waits.signal.addEventListener('abort', () => resolve());
    });
  }

  start(): void {
    void this.#run().then(this.#settle, (error: Error) =>
      this.#settle({ how: 'broken', message: error.message }));
  }

  /** As SIGTERM: the component's `onStop` runs, then it has ended. */
  stop(): void {
    this.#waits.abort();
    this.#host?.stop();
  }

  /** At once: nothing of it runs again, and nothing is waited for. */
  end(end: End): void {
    this.#waits.abort();
    this.#host?.end(end);
    void this.#leave().then(() => {
      this.#place.abandon();
      this.#settle(end);
    });
  }

  /** Takes back what a kubelet would leave behind. */
  #leave(): Promise<void> {
    this.#left ??= this.#removeNode();
    return this.#left;
  }

  async #removeNode(): Promise<void> {
    const node = this.#node;
    if (node?.isOn !== true) return;
    node.switchOff();
    const place = this.#place;
    // Somebody else may have gone on with it meanwhile.
    if (!place.isHeld) {
      let stopClock = (): void => {};
      const isLate = new Promise<void>((resolve) => {
        const wait = REGAIN_MS * MICROS_PER_MS;
        stopClock = this.#options.clock.after(wait, resolve);
      });
      await Promise.race([place.take(() => {}), isLate]);
      stopClock();
    }
    if (!place.isHeld) return node.leave();
    // The Lease has to outlast the node.
    await place.belongTo(null);
    await node.remove();
  }

  get #isStopping(): boolean {
    return this.#waits.signal.aborted;
  }

  /** From one start to the next. */
  async #run(): Promise<End> {
    for (;;) {
      await this.#takePlace();
      const outcome = this.#isStopping ? STOPPED : await this.#live();
      if ('how' in outcome) return await this.#farewell(outcome);
      this.#place.abandon();
      await this.#serverAnswers();
      await this.#wait(this.#pauses.next(this.#nowMs));
      if (this.#isStopping) return await this.#farewell(STOPPED);
      this.#options.report.beginsAnew(outcome);
    }
  }

  async #farewell(end: End): Promise<End> {
    const { slot, schedulerName } = this.#options.choice;
    await this.#leave();
    await this.#place.release();
    await this.#node?.forget(leaseOf(slot, schedulerName));
    return end;
  }

  /** One component, from its start to its end or to the loss of what it
   *  knew. */
  async #live(): Promise<End | Loss> {
    const { clock, realm, boot, report } = this.#options;
    let loss: Loss | undefined;
    this.#lose = (why): void => {
      loss ??= why;
      host.end({ how: 'outdated' });
    };
    const isLasting = this.#node !== undefined;
    const freshness = new Freshness(clock, this.#lose, isLasting);
    const options = {
      realm: realm(), boot: boot(), clock, observer: report,
      wire: this.#wire(freshness),
    };
    const host = this.#node?.host(options) ?? new WallHost(options);
    this.#host = host;
    host.start();
    const end = await host.ended;
    this.#host = undefined;
    // A machine that slept may have ended it by a time-out.
    const { doubt } = freshness;
    freshness.stop();
    if (this.#isStopping) return end.how === 'outdated' ? STOPPED : end;
    if (loss !== undefined || end.how === 'outdated') return loss ?? DEAF;
    // Without a server a component may fail that is right.
    return end.how === 'failed' && doubt !== undefined ? DEAF : end;
  }

  /** Until it is ours, or nothing is waited for any more. */
  async #takePlace(): Promise<void> {
    const { choice, report } = this.#options;
    const said = new Set<string>();
    let isHeld = false;
    const taken = this.#place.take(({ why, seconds }) => {
      if (isHeld || said.has(why)) return;
      said.add(why);
      const wait = seconds === undefined ? 'for it' : `up to ${seconds} s`;
      report.trouble(`${why}: waits ${wait}, Ctrl-C ends`);
    });
    await Promise.race([this.#stopped, taken]);
    isHeld = true;
    if (said.size > 0 && !this.#isStopping) {
      report.note(`${choice.slot} begins`);
    }
  }

  /** Its Lease could not be renewed. A kubelet goes on, without a write, until
   *  it has the place again or sees somebody else there. */
  #displaced(): void {
    const replaced: Loss = { kind: 'replaced' };
    if (this.#node === undefined) return this.#lose(replaced);
    if (this.#isStopping) return;
    void this.#place.take(({ isTaken }: Hindrance) => {
      if (isTaken) this.#lose(replaced);
    });
  }

  #wire(freshness: Freshness): SafeWire {
    const { choice, connection, clock, report, isDry } = this.#options;
    const { slot, rights, schedulerName } = choice;
    const inner = new ApiWire({
      connection, slot, rights, isDry, observer: report,
      turnstile: turnstile(clock), now: clock.now,
    });
    const name = nodeNameIn(slot);
    return new SafeWire({
      inner, rights, freshness, clock, observer: report, place: this.#place,
      ...slot === REPLICASETS ? { net: new OwnSets() } : {},
      ...schedulerName === undefined
        ? {} : { net: mayEvict(rights)
          ? new LessImportant(schedulerName) : new OwnPods(schedulerName) },
      ...name === undefined
        ? {} : { net: new OwnNode(name), waitMs: NODE_WAIT_MS },
    });
  }

  // ---- between two starts ----

  /** Unable: it does, but lets nobody in any more. */
  async #serverAnswers(): Promise<void> {
    const { connection } = this.#options;
    const { signal } = this.#waits;
    while (!this.#isStopping) {
      try {
        const { code } = await connection.ask(
          { method: 'GET', path: '/readyz' },
          { timeoutMs: ASK_TIMEOUT_MS, signal });
        if (code < 500) return;
      } catch (error) {
        if (error instanceof Unable) throw error;
      }
      await this.#wait(ASK_MS);
    }
  }

  #wait(ms: Millis): Promise<void> {
    const { signal } = this.#waits;
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const cancel = this.#options.clock.after(ms * MICROS_PER_MS, () => {
        signal.removeEventListener('abort', stop);
        resolve();
      });
      const stop = (): void => {
        cancel();
        resolve();
      };
      signal.addEventListener('abort', stop, { once: true });
    });
  }

  get #nowMs(): Millis {
    return this.#options.clock.now() / MICROS_PER_MS;
  }
}
