// Uses no informers. It lists and watches Pods and nodes itself, and keeps one
// record per Pod.

import type { ComponentContext, Key, Millis, NodeName, v1 } from '#engine';
import { keyOf } from '#engine';
import { bestOf, tellPlaced, tellRefused } from '../../contract.ts';
import { filter, scores } from '../../../scheduler-score/solution.ts';

interface PodState {
  pod: v1.Pod;
  /** The node that the Pod is on or is being bound to. */
  nodeName: NodeName | undefined;
  isBinding: boolean;
  waitMs: Millis;
  notBefore: Millis;
  said: string;
}

export async function run(ctx: ComponentContext): Promise<void> {
  const scheduler = new Scheduler(ctx);
  await scheduler.watchNodes();
  await scheduler.watchPods();
}

class Scheduler {
  readonly #ctx: ComponentContext;
  readonly #nodes = new Map<NodeName, v1.Node>();
  readonly #pods = new Map<Key, PodState>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
  }

  #again(begin: () => Promise<void>, ms: Millis): void {
    this.#ctx.clock.after(ms, () => void begin());
  }

  async watchNodes(): Promise<void> {
    const begin = (): Promise<void> => this.watchNodes();
    try {
      const { nodes } = this.#ctx.client;
      const { items, metadata } = await nodes.list();
      this.#nodes.clear();
      for (const node of items) this.#nodes.set(node.metadata.name, node);
      nodes.watch({
        resourceVersion: metadata.resourceVersion!,
        onClosed: () => this.#again(begin, 100),
      }, (events) => {
        for (const { type, object } of events) {
          const { name } = object.metadata;
          if (type === 'DELETED') this.#nodes.delete(name);
          else if (type !== 'BOOKMARK') this.#nodes.set(name, object);
        }
        this.#sync();
      });
      this.#sync();
    } catch {
      this.#again(begin, 1_000);
    }
  }

  async watchPods(): Promise<void> {
    const begin = (): Promise<void> => this.watchPods();
    try {
      const { pods } = this.#ctx.client;
      const { items, metadata } = await pods.list();
      const keys = new Set(items.map(keyOf));
      for (const key of this.#pods.keys()) {
        if (!keys.has(key)) this.#pods.delete(key);
      }
      for (const pod of items) this.#note(pod);
      pods.watch({
        resourceVersion: metadata.resourceVersion!,
        onClosed: () => this.#again(begin, 100),
      }, (events) => {
        for (const { type, object } of events) {
          if (type === 'DELETED') this.#pods.delete(keyOf(object));
          else if (type !== 'BOOKMARK') this.#note(object);
        }
        this.#sync();
      });
      this.#sync();
    } catch {
      this.#again(begin, 1_000);
    }
  }

  #note(pod: v1.Pod): void {
    const old = this.#pods.get(keyOf(pod));
    if (old === undefined || old.pod.metadata.uid !== pod.metadata.uid) {
      this.#pods.set(keyOf(pod), {
        pod, nodeName: pod.spec.nodeName, isBinding: false, waitMs: 1_000,
        notBefore: 0, said: '',
      });
      return;
    }
    old.pod = pod;
    if (pod.spec.nodeName === undefined) return;
    old.nodeName = pod.spec.nodeName;
    old.isBinding = false;
  }

  #sync(): void {
    const { clock, flags } = this.#ctx;
    const name = flags['scheduler-name'] ?? 'default-scheduler';
    const waiting = [...this.#pods.values()].filter(({
      pod: { spec, metadata }, isBinding, notBefore,
    }) => spec.nodeName === undefined && !isBinding && notBefore <= clock.now()
      && spec.schedulerName === name && !metadata.deletionTimestamp
      && (spec.schedulingGates ?? []).length === 0);
    waiting.sort(({ pod: a }, { pod: b }) =>
      (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
      || (a.metadata.creationTimestamp < b.metadata.creationTimestamp
        ? -1 : 1));
    for (const each of waiting) this.#place(each);
  }

  #retry(state: PodState): void {
    const { clock } = this.#ctx;
    state.notBefore = clock.now() + state.waitMs;
    clock.after(state.waitMs, () => this.#sync());
    state.waitMs = Math.min(2 * state.waitMs, 10_000);
  }

  #place(state: PodState): void {
    const { pod } = state;
    const infos = [...this.#nodes.values()].map((node) => ({
      node, pods: [...this.#pods.values()]
        .filter(({ nodeName }) => nodeName === node.metadata.name)
        .map((each) => each.pod),
    }));
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    if (open.length > 0) {
      return void this.#send(state, bestOf(scores(pod, open)));
    }
    const said = reasons.join();
    if (said === state.said && said !== '') return;
    state.said = said;
    tellRefused(this.#ctx, pod, reasons.map(String)).catch(() => {
      state.said = '';
      this.#retry(state);
    });
  }

  async #send(state: PodState, nodeName: NodeName): Promise<void> {
    const { pod } = state;
    state.nodeName = nodeName;
    state.isBinding = true;
    try {
      await this.#ctx.client.pods.bind(keyOf(pod), nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(this.#ctx, pod, nodeName);
    } catch {
      if (state.pod.spec.nodeName !== undefined) return;
      state.nodeName = undefined;
      state.isBinding = false;
      this.#retry(state);
      this.#sync();
    }
  }
}

export * from '../../../scheduler-score/solution.ts';
