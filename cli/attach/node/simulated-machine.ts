// The simulated computer on which the learner's kubelet runs when it is
// attached to a real cluster. It has a container runtime, the programs in the
// containers, and an image registry, all running in real time. As on a real
// node, containers keep running when the kubelet restarts.

import type { Effect, JournalEntry, RealmEnd, Turn }
  from '@clusterwright/engine';
import { Builder, defaultDependencies, REGISTRY, VERBS_AT_HAND }
  from '../../../engine/entry/simulated-node.ts';
import type { Kernel, NodeSpec } from '../../../engine/entry/simulated-node.ts';
import type { HostClock } from '../wall-clock.ts';
import {
  faultText, TIMERS_MAX, TOO_MANY_REQUESTS, TOO_MANY_TIMERS, UNDER_WAY_MAX,
} from '../wall-host.ts';
import type { Host, HostEnd, HostOptions } from '../wall-host.ts';
import { RealTimeRunner } from './real-time-runner.ts';
import { Gateway } from './apiserver-proxy.ts';

export interface MachineOptions {
  readonly node: NodeSpec;
  /** The seed for the simulation's random numbers. */
  readonly seed: string;
  readonly clock: HostClock;
  /** Called, in order, with each entry of the simulation's event log, such as a
   *  container start. */
  readonly happened: (entry: JournalEntry) => void;
}

const GATEWAY = 'kube-apiserver';
/** The simulation's event log only needs to keep recent entries, because each
 *  entry is reported as soon as it is added. */
const RETENTION = { lastMs: 10_000 };

export class Machine {
  readonly #options: MachineOptions;
  readonly #kubelet: string;
  readonly #kernel: Kernel<object>;
  readonly #journal: Builder['kernel']['journal'];
  readonly #follower: RealTimeRunner;
  readonly #gateway: Gateway;
  /** The index of the first event log entry that has not been reported yet. */
  #told = 0;
  #host: KubeletHost | undefined;

  constructor(options: MachineOptions) {
    const { node, seed, clock } = options;
    this.#options = options;
    this.#kubelet = `kubelet/${node.name}`;
    const builder = new Builder({
      nodes: 0, seed, latency: 0, retention: RETENTION,
      slots: { [this.#kubelet]: { realm: () => this.#host!.realm } },
    }, defaultDependencies(() => VERBS_AT_HAND));
    this.#kernel = builder.kernel as unknown as Kernel<object>;
    this.#journal = builder.kernel.journal;
    this.#gateway = new Gateway({
      address: GATEWAY,
      say: (effects) => this.#follower.do(() =>
        this.#kernel.ask(GATEWAY, effects, () => {})),
      unsent: (request) => void this.#follower.do(() => {
        const kubelet = this.#kernel.instance(this.#kubelet);
        return this.#kernel.deliver(kubelet, {
          kind: 'unsent', to: 'api', request,
        }, -1);
      }),
    });
    this.#kernel.add({
      name: GATEWAY, machine: 'elsewhere', wiring: {}, listens: [GATEWAY],
      realm: () => this.#gateway.realm(),
    });
    builder.add(REGISTRY);
    const own = builder.addNode(node)
      .map(({ name }) => name).filter((name) => name !== this.#kubelet);
    this.#follower = new RealTimeRunner({
      kernel: this.#kernel, clock,
      rested: () => this.#rested(),
      failed: (error) => this.#host?.end({
        how: 'broken', message: faultText(error),
      }),
    });
    for (const name of [GATEWAY, REGISTRY.name, ...own]) {
      void this.#follower.do(() => this.#kernel.start(name));
    }
  }

  /** Returns a `Host` (a handle to start and stop a component) for one run of
   *  the kubelet on this machine. The previous run must be over. */
  kubelet(options: HostOptions): Host {
    const name = this.#kubelet;
    const host: KubeletHost = new KubeletHost(options, {
      start: () => {
        this.#gateway.open(options.wire);
        void this.#follower.do(() => this.#kernel.start(name));
      },
      stop: () => void this.#follower.do(() => this.#kernel.stop(name)),
      end: () => {
        this.#gateway.close();
        void this.#follower.do(() => this.#kernel.crash(name));
      },
    });
    this.#host = host;
    return host;
  }

  /** Powers off the simulated node permanently. */
  end(): void {
    this.#gateway.close();
    this.#follower.end();
  }

  #rested(): void {
    if (this.#gateway.underWay > UNDER_WAY_MAX) {
      this.#host?.end({ how: 'broken', message: TOO_MANY_REQUESTS });
    }
    const from = this.#told;
    this.#told = this.#journal.length;
    for (const entry of this.#journal.entries(from)) {
      this.#options.happened(entry);
    }
  }
}

/** Starts, gracefully stops or kills the kubelet on the simulated node. */
interface Power {
  readonly start: () => void;
  readonly stop: () => void;
  readonly end: () => void;
}

class KubeletHost implements Host {
  /** Resolves when this kubelet run ends. Never rejects. */
  readonly ended: Promise<HostEnd>;
  readonly realm: RealmEnd;
  readonly #options: HostOptions;
  readonly #power: Power;
  readonly #timers = new Set<number>();
  #isOver = false;
  #settle!: (end: HostEnd) => void;
  /** Stops waiting for the kubelet to finish handling its current input. */
  #release!: (effects: readonly Effect[]) => void;

  constructor(options: HostOptions, power: Power) {
    this.#options = options;
    this.#power = power;
    this.ended = new Promise((resolve) => {
      this.#settle = resolve;
    });
    const released = new Promise<readonly Effect[]>((resolve) => {
      this.#release = resolve;
    });
    const { realm } = options;
    this.realm = {
      turn: async (turn) => {
        const effects = await Promise.race([realm.turn(turn), released]);
        this.#hear(turn, effects);
        return effects;
      },
      kill: () => realm.kill(),
    };
  }

  start(): void {
    this.#power.start();
  }

  stop(): void {
    this.#power.stop();
  }

  end(end: HostEnd): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#release([]);
    this.#power.end();
    this.#settle(end);
  }

  /** Reports any logs, errors or exit that the kubelet produced while handling
   *  one input. Also enforces the limit on the number of timers. */
  #hear({ input }: Turn, effects: readonly Effect[]): void {
    const { observer } = this.#options;
    if (input.kind === 'timer') this.#timers.delete(input.id);
    for (const effect of effects) {
      switch (effect.kind) {
        case 'say': observer.said(effect.text); break;
        case 'unhandled': observer.unhandled(effect.error); break;
        case 'timer': this.#timers.add(effect.id); break;
        case 'cancel': this.#timers.delete(effect.id); break;
        case 'stopped': this.end({ how: 'stopped' }); break;
        case 'failed': {
          const { name, error } = effect;
          this.end({ how: 'failed', name, error });
          break;
        }
        default:
      }
    }
    if (this.#timers.size <= TIMERS_MAX) return;
    this.end({ how: 'broken', message: TOO_MANY_TIMERS });
  }
}
