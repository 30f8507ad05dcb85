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

class Harbour {
  readonly ctx: ComponentContext;
  readonly nodes: Informer<v1.Node>;
  readonly pods: Informer<v1.Pod>;
  readonly tasks = new Set<string>();
  readonly seats = new Map<string, NodeName>();
  #queue: Turn[] = [];
  #sleepers: (() => void)[] = [];
  #isOpen = false;

  constructor(ctx: ComponentContext) {
    this.ctx = ctx;
    this.nodes = ctx.informer(nodes);
    this.pods = ctx.informer(pods);
  }

  /** Resolves when something has changed. */
  news(): Promise<void> {
    return new Promise((resolve) => this.#sleepers.push(resolve));
  }

  wake(): void {
    const sleepers = this.#sleepers;
    this.#sleepers = [];
    for (const each of sleepers) each();
  }

  /** Resolves when it is the Pod's turn to choose. */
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
        (spec.nodeName ?? this.seats.get(uid)) === node.metadata.name),
    }));
  }
}

export async function run(ctx: ComponentContext): Promise<void> {
  const harbour = new Harbour(ctx);
  const meet = (pod: v1.Pod): void => {
    const { uid } = pod.metadata;
    if (pod.spec.nodeName !== undefined) harbour.seats.delete(uid);
    else if (!harbour.tasks.has(uid)) {
      harbour.tasks.add(uid);
      ctx.spawn(`pod ${uid}`, () => accompany(harbour, pod));
    }
    harbour.wake();
  };
  harbour.nodes.onAdd(() => harbour.wake());
  harbour.nodes.onUpdate(() => harbour.wake());
  harbour.nodes.onDelete(() => harbour.wake());
  harbour.pods.onAdd(meet);
  harbour.pods.onUpdate((_before, pod) => meet(pod));
  harbour.pods.onDelete(() => harbour.wake());
}

async function accompany(harbour: Harbour, first: v1.Pod): Promise<void> {
  const { ctx } = harbour;
  const { uid } = first.metadata;
  const name = ctx.flags['scheduler-name'] ?? 'default-scheduler';
  await harbour.nodes.synced;
  await harbour.pods.synced;
  for (let backoffMs = 1_000; ;) {
    await harbour.turn(first);
    const pod = harbour.pods.get(keyOf(first));
    if (pod === undefined || pod.metadata.uid !== uid) break;
    const { nodeName: there, schedulerName, schedulingGates = [] } = pod.spec;
    if (there !== undefined || schedulerName !== name) break;
    if (pod.metadata.deletionTimestamp !== undefined) break;
    if (schedulingGates.length > 0) {
      await harbour.news();
      continue;
    }
    const infos = harbour.infos();
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    const news = harbour.news();
    try {
      if (open.length === 0) {
        await tellRefused(ctx, pod, reasons.map(String));
        await news;
        continue;
      }
      const nodeName = bestOf(scores(pod, open));
      harbour.seats.set(uid, nodeName);
      await ctx.client.pods.bind(keyOf(pod), nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(ctx, pod, nodeName);
      return;
    } catch {
      harbour.seats.delete(uid);
      harbour.wake();
      await ctx.clock.sleep(backoffMs);
      backoffMs = Math.min(2 * backoffMs, 10_000);
    }
  }
  harbour.seats.delete(uid);
}

export * from '../../../scheduler-score/solution.ts';
