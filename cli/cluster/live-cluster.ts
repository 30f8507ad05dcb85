// Runs a cluster by the clock, without any network: it starts from what a
// folder has kept, and lets no answer out before the folder has its writes.

import { randomUUID } from 'node:crypto';
import { BudgetExceeded } from '@clusterwright/engine';
import type {
  Cluster, ClusterOptions, EntryBody, JournalEntry, SlotFill,
} from '@clusterwright/engine';
import type { Micros } from '../../engine/entry/client.ts';
import { createServedCluster } from '../../engine/entry/serving.ts';
import type { TokenSigner } from '../../engine/entry/serving.ts';
import { UsageError } from '../terminal/arguments.ts';
import type { DataFolder } from './data/folder.ts';
import type { Saved } from './data/records.ts';
import type { StoreFile } from './data/store-file.ts';
import { Gateway } from './gateway.ts';
import { Housekeeping } from './housekeeping.ts';
import type { Bounds } from './housekeeping.ts';
import { Pacer } from './pacer.ts';
import { ServedStore } from './served-store.ts';
import { COMMANDS } from './wire/streams/session.ts';

export interface LiveOptions {
  readonly nodes: number;
  readonly speed: number;
  readonly slots: Readonly<Record<string, SlotFill>>;
  readonly signer: TokenSigner;
  readonly bounds: Bounds;
  readonly folder: DataFolder | undefined;
  /** Hears the journal's entries after the boot, but for requests and what
   *  watches saw. They have no index and no cause. */
  readonly heard: ((entry: JournalEntry) => void) | undefined;
  /** Hears why the cluster cannot go on. It answers nobody any more. */
  readonly failed: (error: unknown) => void;
}

/** Budgets with room for as many watches as the server takes. They still end a
 *  learner's component that keeps time from advancing. */
const LIMITS = { turnsPerInstant: 50_000, effectsPerTurn: 1_000_000 };
/** Wait after which a component of the engine's that failed starts again. */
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

  /** Throws a UsageError for nodes or slots that cannot be meant. */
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

  /** Time by which the cluster lags behind its clock. */
  get behind(): Micros {
    return this.#pacer.behind;
  }

  /** Date of the cluster, in ms since 1970. */
  get date(): number {
    const { kernel } = this.cluster;
    const { wallOffset } = kernel.instance('etcd').machine;
    return Math.ceil((kernel.now + wallOffset) / 1000);
  }

  /** Rejects with a UsageError if the disk refuses the last writes. */
  async end(): Promise<void> {
    await this.#pacer.end();
    this.gateway.end();
    if (this.#hasFailed) return;
    this.#write();
    this.#file?.seal(this.date);
  }

  #boot(saved: Saved | undefined): Cluster {
    const { nodes, slots, signer } = this.#options;
    const hasDns = Object.keys(slots).some((slot) => /^dns(\/|$)/.test(slot));
    const options: ClusterOptions = {
      nodes, slots, retention: 'off', limits: LIMITS,
      // Chance makes the uids, so no start may have the seed of another.
      seed: randomUUID(),
      epoch: new Date(Math.max(Date.now(), saved?.at ?? 0)).toISOString(),
      // Booting warm would begin a minute before the epoch.
      boot: saved === undefined ? 'warm' : 'cold',
      dns: hasDns ? 'pods' : 'built-in',
    };
    try {
      return createServedCluster(options, {
        signer, etcd: this.#store.etcd, commands: COMMANDS,
        heard: (actor, body) => this.#hear(actor, body),
      });
    } catch (error) {
      // Plain Errors are how the engine refuses options.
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

  /** Syncs once for all answers of a slice, and only if there are any. */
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
