// Pods that have a node but are held back by a Permit plugin until they are
// allowed, are rejected, or time out.
// Upstream: pkg/scheduler/framework/runtime/waiting_pods_map.go.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import { formatDuration } from '../../machinery/api/duration.ts';
import type { ComponentContext, Timer }
  from '../../machinery/contract/component.ts';
import type { Workqueue } from '../../machinery/workqueue/workqueue.ts';
import type { Rejection } from './framework.ts';
import type { PodInfo } from './pod-info.ts';

/** The longest that a Pod may wait, even if a plugin asks for a longer
 *  timeout. */
const PATIENCE_MS: Millis = 15 * 60_000;
const OVER = 'over';

export class WaitingPod {
  readonly info: PodInfo;
  readonly nodeName: string;
  readonly #timers: Map<string, Timer>;
  readonly #bell: Workqueue;
  #rejection: Rejection | undefined;

  /** `waits` maps each plugin that holds the Pod to its timeout. */
  constructor(
    { clock, queue }: ComponentContext,
    { info, nodeName, waits }: {
      readonly info: PodInfo;
      readonly nodeName: string;
      readonly waits: ReadonlyMap<string, Millis>;
    },
  ) {
    this.info = info;
    this.nodeName = nodeName;
    this.#bell = queue('permit');
    this.#timers = new Map([...waits].map(([plugin, asked]) => {
      const ms = Math.min(asked, PATIENCE_MS);
      const waited = formatDuration(ms);
      const give = (): void => this.reject(plugin,
        `rejected due to timeout after waiting ${waited} at plugin ${plugin}`);
      return [plugin, clock.after(ms, give)];
    }));
  }

  /** The plugins that have not allowed the Pod yet. */
  get pendingPlugins(): readonly string[] {
    return [...this.#timers.keys()];
  }

  /** Records that a plugin has allowed the Pod. */
  allow(plugin: string): void {
    this.#timers.get(plugin)?.cancel();
    this.#timers.delete(plugin);
    if (this.#timers.size === 0) this.#bell.add(OVER);
  }

  /** Rejects the Pod. This has no effect once all plugins have allowed the Pod,
   *  because binding has already started. */
  reject(plugin: string, reason: string): void {
    if (this.#timers.size === 0) return;
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
    this.#rejection = { plugin, reasons: [reason], isResolvable: true };
    this.#bell.add(OVER);
  }

  /** Waits for the final decision. Returns the rejection, or undefined if the
   *  Pod may be bound. */
  *decided(): Process<Rejection | undefined> {
    this.#bell.done(yield* this.#bell.get());
    return this.#rejection;
  }
}

export class WaitingPods {
  readonly #pods = new Map<string, WaitingPod>();

  get(uid: string): WaitingPod | undefined {
    return this.#pods.get(uid);
  }

  [Symbol.iterator](): Iterator<WaitingPod> {
    return this.#pods.values();
  }

  add(pod: WaitingPod): void {
    this.#pods.set(pod.info.uid, pod);
  }

  remove({ info: { uid } }: WaitingPod): void {
    this.#pods.delete(uid);
  }
}
