// The binding cycle: reserves what a Pod needs on its chosen node, runs the
// Permit plugins, and writes the binding. It runs concurrently with the
// scheduling loop, so the next Pod does not wait for it.
// Upstream: pkg/scheduler/schedule_one.go (bindingCycle).

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import type { Cache } from './cache.ts';
import { message } from './diagnosis.ts';
import type {
  PluginHost, Profile, Rejection, Reservation,
} from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import { orFailure } from './plugin-failure.ts';
import type { PluginFailure } from './plugin-failure.ts';
import { DefaultBinder } from './plugins/default-binder.ts';
import type { PodInfo } from './pod-info.ts';
import type { QueuedPod } from './queue.ts';
import type { Report } from './report-failure.ts';
import { WaitingPod } from './waiting-pods.ts';

/** Why a Pod was not bound. `refusedBy` names the rejecting plugins, and is
 *  empty after an error. */
export interface BindFailure extends Report {
  readonly refusedBy: ReadonlySet<string>;
}
type Failed = (queued: QueuedPod, why: BindFailure) => void;

interface Attempt {
  readonly queued: QueuedPod;
  readonly nodeName: string;
  readonly profile: Profile;
  readonly reserved: readonly Reservation[];
  readonly waiting: WaitingPod | undefined;
}

export class Binder {
  readonly #host: PluginHost;
  readonly #cache: Cache;
  readonly #failed: Failed;
  /** The fallback for Pods that no Bind plugin of their profile handles. */
  readonly #default: DefaultBinder;

  constructor(host: PluginHost, cache: Cache, failed: Failed) {
    this.#host = host;
    this.#cache = cache;
    this.#failed = failed;
    this.#default = new DefaultBinder(host);
  }

  /** Records in the cache that the Pod is on its node, even though it is not
   *  bound yet (upstream's "assume" step). Then starts the binding cycle. */
  begin(profile: Profile, queued: QueuedPod, node: NodeInfo): void {
    const { info } = queued;
    const { name: nodeName } = node;
    this.#cache.assume(info, nodeName);
    this.#cache.nominations.remove(info.uid);
    const reserved: Reservation[] = [];
    const waits = new Map<string, Millis>();
    const failed = ({ message: said }: PluginFailure): void => {
      this.#undo(info, reserved);
      this.#failed(queued, schedulerError(said));
    };
    const rejection = orFailure(() =>
      reserve(profile, info, node, reserved)
        ?? permit(profile, info, node, waits) ?? ALLOWED, failed);
    if (rejection === undefined) return;
    if (rejection !== ALLOWED) {
      this.#undo(info, reserved);
      return this.#refused(queued, rejection);
    }
    const { ctx, waiting: all } = this.#host;
    const waiting = waits.size === 0 ? undefined
      : new WaitingPod(ctx, { info, nodeName, waits });
    if (waiting !== undefined) all.add(waiting);
    const attempt = { queued, nodeName, profile, reserved, waiting };
    ctx.spawn('binding', () => this.#bind(attempt));
  }

  *#bind(attempt: Attempt): Process {
    const { queued, nodeName, profile, reserved, waiting } = attempt;
    const { info } = queued;
    let step = '';
    try {
      if (waiting !== undefined || reserved.length > 0) {
        yield* this.#nominate(info, nodeName);
      }
      const rejection = waiting && (yield* waiting.decided());
      if (rejection !== undefined) {
        this.#undo(info, reserved);
        return this.#refused(queued, rejection);
      }
      for (const { plugin, preBind } of reserved) {
        step = `PreBind plugin "${plugin}"`;
        yield* preBind();
      }
      for (const plugin of [...profile.binds ?? [], this.#default]) {
        step = `Bind plugin "${plugin.name}"`;
        const bound = plugin.bind(info, nodeName);
        if (bound === undefined) continue;
        yield* bound;
        break;
      }
    } catch (error) {
      this.#undo(info, reserved);
      const { message: said } = error as Error;
      this.#failed(queued,
        schedulerError(`binding rejected: running ${step}: ${said}`));
      return;
    } finally {
      if (waiting !== undefined) this.#host.waiting.remove(waiting);
    }
    this.#bound(attempt);
  }

  #bound({ queued: { info }, nodeName, profile }: Attempt): void {
    this.#host.ctx.client.events.event(info.pod, 'Normal', 'Scheduled',
      `Successfully assigned ${info.key} to ${nodeName}`,
      { action: 'Binding', reporter: info.pod.spec.schedulerName! });
    for (const plugin of profile.postBinds ?? []) {
      plugin.postBind(info, nodeName);
    }
  }

  /** Sets nominatedNodeName to show where the Pod is going, because binding
   *  will take a while. */
  *#nominate({ key }: PodInfo, nominatedNodeName: string): Process {
    yield* this.#host.ctx.client.pods.patch(key, {
      strategic: { status: { nominatedNodeName } },
    }, { subresource: 'status' });
  }

  /** Releases the Pod's reservations and the node capacity that the cache
   *  counted for it. This may unblock other Pods. */
  #undo(info: PodInfo, reserved: readonly Reservation[]): void {
    for (const each of reserved.toReversed()) each.unreserve();
    this.#cache.forget(info);
    this.#host.tell({ kind: 'pod-removed', pod: info.pod });
  }

  #refused(queued: QueuedPod, rejection: Rejection): void {
    this.#failed(queued, {
      reason: 'Unschedulable', nominatedNodeName: null,
      message: message(1, [rejection]),
      refusedBy: new Set([rejection.plugin]),
    });
  }
}

/** Builds the result for an error, as opposed to a rejection by a plugin. */
export function schedulerError(said: string): BindFailure {
  return {
    reason: 'SchedulerError', nominatedNodeName: null, message: said,
    refusedBy: new Set(),
  };
}

const ALLOWED = 'allowed';

function reserve(
  { preBinds = [] }: Profile,
  info: PodInfo,
  node: NodeInfo,
  reserved: Reservation[],
): Rejection | undefined {
  for (const plugin of preBinds) {
    const found = plugin.reserve(info, node);
    if (found === undefined) continue;
    if ('reasons' in found) return found;
    reserved.push(found);
  }
  return undefined;
}

/** Runs the Permit plugins, and records in `waits` how long each wants the Pod
 *  to wait. */
function permit(
  { permits = [] }: Profile,
  info: PodInfo,
  node: NodeInfo,
  waits: Map<string, Millis>,
): Rejection | undefined {
  for (const plugin of permits) {
    const permission = plugin.permit(info, node);
    if (permission === undefined) continue;
    if ('reason' in permission) {
      const { reason } = permission;
      return { plugin: plugin.name, reasons: [reason], isResolvable: true };
    }
    waits.set(plugin.name, permission.waitMs);
  }
  return undefined;
}
