// Uses no informers. It lists and watches Pods and nodes itself, and keeps one
// record per Pod.

import type { ComponentContext, Key, Millis, NodeName, v1 } from '#engine';
import { keyOf } from '#engine';
import { bestOf, tellPlaced, tellRefused } from '../../contract.ts';
import { filter, scores } from '../../../scheduler-score/solution.ts';

interface Passenger {
  pod: v1.Pod;
  /** The node that the Pod is on or is being bound to. */
  nodeName: NodeName | undefined;
  isGoing: boolean;
  waitMs: Millis;
  notBefore: Millis;
  said: string;
}

export async function run(ctx: ComponentContext): Promise<void> {
  const port = new Port(ctx);
  await port.watchNodes();
  await port.watchPods();
}

class Port {
  readonly #ctx: ComponentContext;
  readonly #ships = new Map<NodeName, v1.Node>();
  readonly #passengers = new Map<Key, Passenger>();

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
      this.#ships.clear();
      for (const node of items) this.#ships.set(node.metadata.name, node);
      nodes.watch({
        resourceVersion: metadata.resourceVersion!,
        onClosed: () => this.#again(begin, 100),
      }, (events) => {
        for (const { type, object } of events) {
          const { name } = object.metadata;
          if (type === 'DELETED') this.#ships.delete(name);
          else if (type !== 'BOOKMARK') this.#ships.set(name, object);
        }
        this.#sail();
      });
      this.#sail();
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
      for (const key of this.#passengers.keys()) {
        if (!keys.has(key)) this.#passengers.delete(key);
      }
      for (const pod of items) this.#note(pod);
      pods.watch({
        resourceVersion: metadata.resourceVersion!,
        onClosed: () => this.#again(begin, 100),
      }, (events) => {
        for (const { type, object } of events) {
          if (type === 'DELETED') this.#passengers.delete(keyOf(object));
          else if (type !== 'BOOKMARK') this.#note(object);
        }
        this.#sail();
      });
      this.#sail();
    } catch {
      this.#again(begin, 1_000);
    }
  }

  #note(pod: v1.Pod): void {
    const old = this.#passengers.get(keyOf(pod));
    if (old === undefined || old.pod.metadata.uid !== pod.metadata.uid) {
      this.#passengers.set(keyOf(pod), {
        pod, nodeName: pod.spec.nodeName, isGoing: false, waitMs: 1_000,
        notBefore: 0, said: '',
      });
      return;
    }
    old.pod = pod;
    if (pod.spec.nodeName === undefined) return;
    old.nodeName = pod.spec.nodeName;
    old.isGoing = false;
  }

  #sail(): void {
    const { clock, flags } = this.#ctx;
    const name = flags['scheduler-name'] ?? 'default-scheduler';
    const waiting = [...this.#passengers.values()].filter(({
      pod: { spec, metadata }, isGoing, notBefore,
    }) => spec.nodeName === undefined && !isGoing && notBefore <= clock.now()
      && spec.schedulerName === name && !metadata.deletionTimestamp
      && (spec.schedulingGates ?? []).length === 0);
    waiting.sort(({ pod: a }, { pod: b }) =>
      (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
      || (a.metadata.creationTimestamp < b.metadata.creationTimestamp
        ? -1 : 1));
    for (const each of waiting) this.#board(each);
  }

  #retry(passenger: Passenger): void {
    const { clock } = this.#ctx;
    passenger.notBefore = clock.now() + passenger.waitMs;
    clock.after(passenger.waitMs, () => this.#sail());
    passenger.waitMs = Math.min(2 * passenger.waitMs, 10_000);
  }

  #board(passenger: Passenger): void {
    const { pod } = passenger;
    const infos = [...this.#ships.values()].map((node) => ({
      node, pods: [...this.#passengers.values()]
        .filter(({ nodeName }) => nodeName === node.metadata.name)
        .map((each) => each.pod),
    }));
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    if (open.length > 0) {
      return void this.#send(passenger, bestOf(scores(pod, open)));
    }
    const said = reasons.join();
    if (said === passenger.said && said !== '') return;
    passenger.said = said;
    tellRefused(this.#ctx, pod, reasons.map(String)).catch(() => {
      passenger.said = '';
      this.#retry(passenger);
    });
  }

  async #send(passenger: Passenger, nodeName: NodeName): Promise<void> {
    const { pod } = passenger;
    passenger.nodeName = nodeName;
    passenger.isGoing = true;
    try {
      await this.#ctx.client.pods.bind(keyOf(pod), nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(this.#ctx, pod, nodeName);
    } catch {
      if (passenger.pod.spec.nodeName !== undefined) return;
      passenger.nodeName = undefined;
      passenger.isGoing = false;
      this.#retry(passenger);
      this.#sail();
    }
  }
}

export * from '../../../scheduler-score/solution.ts';
