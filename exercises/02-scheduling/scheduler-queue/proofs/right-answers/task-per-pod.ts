// Runs one task per Pod, which ends when the Pod is bound. The tasks take turns
// choosing a node, highest priority first.

import type { ComponentContext, Informer, NodeName, v1 } from '#engine';
import { keyOf, nodes, pods } from '#engine';
import { bestOf, tellPlaced, tellRefused } from '../../contract.ts';
import type { NodeInfo } from '../../contract.ts';
import { filter, scores } from '../../../scheduler-score/solution.ts';

interface Turn {
  readonly pod: v1.Pod;
  go(): void;
}

class Scheduler {
  readonly ctx: ComponentContext;
  readonly nodes: Informer<v1.Node>;
  readonly pods: Informer<v1.Pod>;
  readonly tasks = new Set<string>();
  readonly assumed = new Map<string, NodeName>();
  #queue: Turn[] = [];
  #sleepers: (() => void)[] = [];
  #isOpen = false;

  constructor(ctx: ComponentContext) {
    this.ctx = ctx;
    this.nodes = ctx.informer(nodes);
    this.pods = ctx.informer(pods);
  }

  /** Resolves the next time a Pod or node changes, or a bind fails. */
  news(): Promise<void> {
    return new Promise((resolve) => this.#sleepers.push(resolve));
  }

  wake(): void {
    const sleepers = this.#sleepers;
    this.#sleepers = [];
    for (const each of sleepers) each();
  }

  /** Resolves when this Pod is next in priority order to be assigned a node. */
  turn(pod: v1.Pod): Promise<void> {
    return new Promise((resolve) => {
      this.#queue.push({ pod, go: resolve });
      if (this.#isOpen) return;
      this.#isOpen = true;
      this.ctx.clock.after(1, () => this.#next());
    });
  }

  #next(): void {
    this.#queue.sort(({ pod: a }, { pod: b }) =>
      (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
      || (a.metadata.creationTimestamp < b.metadata.creationTimestamp
        ? -1 : 1));
    this.#queue.shift()?.go();
    this.#isOpen = this.#queue.length > 0;
    if (this.#isOpen) this.ctx.clock.after(1, () => this.#next());
  }

  infos(): readonly NodeInfo[] {
    return this.nodes.list().map((node) => ({
      node, pods: this.pods.list().filter(({ spec, metadata: { uid } }) =>
        (spec.nodeName ?? this.assumed.get(uid)) === node.metadata.name),
    }));
  }
}

export async function run(ctx: ComponentContext): Promise<void> {
  const scheduler = new Scheduler(ctx);
  const meet = (pod: v1.Pod): void => {
    const { uid } = pod.metadata;
    if (pod.spec.nodeName !== undefined) scheduler.assumed.delete(uid);
    else if (!scheduler.tasks.has(uid)) {
      scheduler.tasks.add(uid);
      ctx.spawn(`pod ${uid}`, () => schedule(scheduler, pod));
    }
    scheduler.wake();
  };
  scheduler.nodes.onAdd(() => scheduler.wake());
  scheduler.nodes.onUpdate(() => scheduler.wake());
  scheduler.nodes.onDelete(() => scheduler.wake());
  scheduler.pods.onAdd(meet);
  scheduler.pods.onUpdate((_before, pod) => meet(pod));
  scheduler.pods.onDelete(() => scheduler.wake());
}

async function schedule(scheduler: Scheduler, first: v1.Pod): Promise<void> {
  const { ctx } = scheduler;
  const { uid } = first.metadata;
  const name = ctx.flags['scheduler-name'] ?? 'default-scheduler';
  await scheduler.nodes.synced;
  await scheduler.pods.synced;
  for (let backoffMs = 1_000; ;) {
    await scheduler.turn(first);
    const pod = scheduler.pods.get(keyOf(first));
    if (pod === undefined || pod.metadata.uid !== uid) break;
    const { nodeName: there, schedulerName, schedulingGates = [] } = pod.spec;
    if (there !== undefined || schedulerName !== name) break;
    if (pod.metadata.deletionTimestamp !== undefined) break;
    if (schedulingGates.length > 0) {
      await scheduler.news();
      continue;
    }
    const infos = scheduler.infos();
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    const news = scheduler.news();
    try {
      if (open.length === 0) {
        await tellRefused(ctx, pod, reasons.map(String));
        await news;
        continue;
      }
      const nodeName = bestOf(scores(pod, open));
      scheduler.assumed.set(uid, nodeName);
      await ctx.client.pods.bind(keyOf(pod), nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(ctx, pod, nodeName);
      return;
    } catch {
      scheduler.assumed.delete(uid);
      scheduler.wake();
      await ctx.clock.sleep(backoffMs);
      backoffMs = Math.min(2 * backoffMs, 10_000);
    }
  }
  scheduler.assumed.delete(uid);
}

export * from '../../../scheduler-score/solution.ts';
