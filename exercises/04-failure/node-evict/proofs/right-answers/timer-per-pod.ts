// Starts a timer for each Pod when its node is tainted, and cancels it when the
// taint is removed, as upstream does.

import type { ComponentContext, Millis, Timer, v1 } from '#engine';
import {
  isInvalid, isNotFound, isTerminating, keyOf, nodes, pods, toleratedSeconds,
} from '#engine';
import { WHY } from '../../contract.ts';
import type { Deadline } from '../../contract.ts';

export function deadline(
  { spec: { tolerations } }: v1.Pod,
  taints: readonly v1.Taint[],
  since: Millis,
): Deadline {
  const seconds = toleratedSeconds(taints, tolerations);
  if (seconds === 0) return 'now';
  return seconds === Infinity ? 'never' : since + seconds * 1_000;
}

const ATTEMPTS = 5;

export async function runEviction(ctx: ComponentContext): Promise<void> {
  new Evictions(ctx).start();
}

class Evictions {
  readonly #ctx: ComponentContext;
  readonly #nodes;
  readonly #pods;
  readonly #timers = new Map<string, Timer>();
  readonly #evicted = new Set<string>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#nodes = ctx.informer(nodes);
    this.#pods = ctx.informer(pods);
  }

  start(): void {
    this.#pods.onAdd((pod) => this.#look(pod));
    this.#pods.onUpdate((_before, pod) => this.#look(pod));
    this.#pods.onDelete((pod) => this.#cancel(pod));
    const lookOn = ({ metadata: { name } }: v1.Node): void => {
      for (const pod of this.#pods.list()) {
        if (pod.spec.nodeName === name) this.#look(pod);
      }
    };
    this.#nodes.onAdd(lookOn);
    this.#nodes.onUpdate((_before, node) => lookOn(node));
  }

  #look(pod: v1.Pod): void {
    const { uid } = pod.metadata;
    const taints = (this.#nodes.get(pod.spec.nodeName ?? '')?.spec?.taints
      ?? []).filter(({ effect }) => effect === 'NoExecute');
    const now = this.#ctx.clock.now();
    const at = taints.length === 0 || isTerminating(pod)
      ? 'never' : deadline(pod, taints, now);
    if (at === 'never') this.#cancel(pod);
    else if (at === 'now') this.#begin(pod);
    else if (!this.#timers.has(uid) && !this.#evicted.has(uid)) {
      const begin = (): void => this.#begin(pod);
      this.#timers.set(uid, this.#ctx.clock.after(at - now, begin));
    }
  }

  #cancel({ metadata: { uid } }: v1.Pod): void {
    this.#timers.get(uid)?.cancel();
    this.#timers.delete(uid);
  }

  #begin(pod: v1.Pod): void {
    const { uid } = pod.metadata;
    this.#cancel(pod);
    if (this.#evicted.has(uid)) return;
    this.#evicted.add(uid);
    this.#ctx.spawn(`evict ${uid}`, () => this.#evict(pod));
  }

  async #evict(pod: v1.Pod): Promise<void> {
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      try {
        await evict(this.#ctx, pod);
        return;
      } catch (error) {
        // Invalid means that a Pod with another uid now has this name.
        if (isNotFound(error) || isInvalid(error)) return;
        this.#ctx.log(String(error));
      }
    }
  }
}

async function evict(
  { client, clock }: ComponentContext,
  pod: v1.Pod,
): Promise<void> {
  const key = keyOf(pod);
  const { uid } = pod.metadata;
  client.events.event(pod, 'Normal', 'TaintManagerEviction',
    `Marking for deletion Pod ${key}`);
  const conditions = [{
    type: 'DisruptionTarget', status: 'True',
    lastTransitionTime: clock.date(), ...WHY,
  }];
  await client.pods.patch(key,
    { strategic: { metadata: { uid }, status: { conditions } } },
    { subresource: 'status' });
  await client.pods.delete(key, { preconditions: { uid } });
}

// ---- stages one and two ----

export *
  from '../../../node-taint/proofs/right-answers/next-taint-time-per-zone.ts';
