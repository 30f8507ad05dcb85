// Runs a simulated cluster in real time, independent of the HTTP layer. The
// cluster restores its state from the data folder, and responds only after
// writes are persisted.

import { randomUUID } from 'node:crypto';
import { BudgetExceeded } from '@clusterwright/engine';
import type {
  Cluster, ClusterOptions, EntryBody, JournalEntry, SlotFill,
} from '@clusterwright/engine';
import type { Micros } from '../../engine/entry/api-client.ts';
import { createServedCluster } from '../../engine/entry/served-cluster.ts';
import type { TokenSigner } from '../../engine/entry/served-cluster.ts';
import { UsageError } from '../terminal/arguments.ts';
import type { DataFolder } from './data/folder.ts';
import type { Snapshot } from './data/log-format.ts';
import type { StoreFile } from './data/store-file.ts';
import { Gateway } from './gateway.ts';
import { Housekeeping } from './housekeeping.ts';
import type { Bounds } from './housekeeping.ts';
import { Pacer } from './real-time-pacer.ts';
import { ServedStore } from './persistent-etcd.ts';
import { COMMANDS } from './wire/streams/exec-session.ts';

export interface LiveOptions {
  readonly nodes: number;
  readonly speed: number;
  readonly slots: Readonly<Record<string, SlotFill>>;
  readonly signer: TokenSigner;
  readonly bounds: Bounds;
  readonly folder: DataFolder | undefined;
  /** Receives each entry of the simulation's event log after startup, except
   *  for requests and watch deliveries. The entries' `index` and `cause` are
   *  not set. */
  readonly heard: ((entry: JournalEntry) => void) | undefined;
  /** Called on a fatal error, after which the cluster serves no requests. */
  readonly failed: (error: unknown) => void;
}

/** The simulation's work limits, raised to allow the maximum number of watches.
 *  They still stop a learner's component that keeps simulated time from
 *  advancing. */
const LIMITS = { turnsPerInstant: 50_000, effectsPerTurn: 1_000_000 };
/** The delay before a failed built-in component is restarted. */
const RESTART_MICROS: Micros = 10_000_000;

export class LiveCluster {
  readonly cluster: Cluster;
  readonly gateway: Gateway;
  readonly #options: LiveOptions;
  readonly #file: StoreFile | undefined;
  readonly #store: ServedStore;
  readonly #housekeeping: Housekeeping;
  readonly #pacer: Pacer;
  #isBooted = false;
  #hasFailed = false;

  /** Boots the cluster. Throws a UsageError if `nodes` or `slots` is
   *  invalid. */
  constructor(options: LiveOptions) {
    const { folder, speed } = options;
    const saved = folder?.takeSaved();
    this.#options = options;
    this.#file = folder?.store;
    this.#store = new ServedStore(saved, (each) => this.#file?.note(each));
    this.#housekeeping = new Housekeeping(options.bounds);
    this.cluster = this.#boot(saved);
    this.#isBooted = true;
    const { kernel } = this.cluster;
    this.gateway = new Gateway(kernel, () => this.#pacer.wake());
    this.#pacer = new Pacer({
      kernel, speed,
      before: () => {
        this.#housekeeping.tidy(kernel);
        this.gateway.enter();
      },
      after: () => this.#confirm(),
      failed: (error) => this.#fail(error),
    });
  }

  /** How far the simulation lags behind the time that it should have
   *  reached. */
  get behind(): Micros {
    return this.#pacer.behind;
  }

  /** The cluster's clock, as Unix time in milliseconds. */
  get date(): number {
    const { kernel } = this.cluster;
    const { wallOffset } = kernel.instance('etcd').machine;
    return Math.ceil((kernel.now + wallOffset) / 1000);
  }

  /** Stops the cluster. Rejects with a UsageError if the final writes fail. */
  async end(): Promise<void> {
    await this.#pacer.end();
    this.gateway.end();
    if (this.#hasFailed) return;
    this.#write();
    this.#file?.seal(this.date);
  }

  #boot(saved: Snapshot | undefined): Cluster {
    const { nodes, slots, signer } = this.#options;
    const hasDns = Object.keys(slots).some((slot) => /^dns(\/|$)/.test(slot));
    const options: ClusterOptions = {
      nodes, slots, retention: 'off', limits: LIMITS,
      // UIDs are derived from the seed, so every start needs a new one.
      seed: randomUUID(),
      epoch: new Date(Math.max(Date.now(), saved?.at ?? 0)).toISOString(),
      // A 'warm' boot starts the clock a minute before `epoch`, which could be
      // earlier than the saved objects' timestamps. A cluster restored from
      // disk therefore boots 'cold'.
      boot: saved === undefined ? 'warm' : 'cold',
      dns: hasDns ? 'pods' : 'built-in',
    };
    try {
      return createServedCluster(options, {
        signer, etcd: this.#store.etcd, commands: COMMANDS,
        heard: (actor, body) => this.#hear(actor, body),
      });
    } catch (error) {
      // The engine reports invalid options as plain Errors.
      if (!(error instanceof Error) || error.name !== 'Error') throw error;
      throw new UsageError(error.message);
    }
  }

  #hear(actor: string, body: EntryBody): void {
    if (body.kind === 'request' || body.kind === 'saw') return;
    if (body.kind === 'stored') this.#housekeeping.note(body);
    if (!this.#isBooted) return;
    const { kernel } = this.cluster;
    this.#options.heard?.(
      { ...body, actor, at: kernel.now, index: -1, cause: -1 });
    const hasEnded = body.kind === 'says' && body.trouble === 'failed';
    if (hasEnded && kernel.instance(actor).spec.openNetwork) {
      kernel.agenda.add(kernel.now + RESTART_MICROS, () => kernel.start(actor));
    }
  }

  #write(): void {
    this.#file?.write(this.date, () => this.#store.present());
  }

  /** Runs after each batch of simulation steps: saves its writes to disk, and
   *  only then sends its responses to clients. One fsync covers all the writes,
   *  and is skipped if there are no responses. */
  #confirm(): void {
    this.#write();
    if (!this.gateway.hasHeard) return;
    this.#file?.sync();
    this.gateway.release();
  }

  #fail(error: unknown): void {
    const { kernel } = this.cluster;
    if (error instanceof BudgetExceeded
      && typeof this.#options.slots[error.component] === 'object') {
      kernel.crash(error.component);
      this.#hear(error.component,
        { kind: 'says', text: `stopped: ${error.message}`, trouble: 'budget' });
      return;
    }
    this.#hasFailed = true;
    void this.#pacer.end();
    this.gateway.end();
    this.#options.failed(error);
  }
}
