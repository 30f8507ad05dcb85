// Keeps three queues, as the real scheduler does: active, backing off, parked.

import type {
  ComponentContext, Informer, Key, Lister, NodeName, v1, Workqueue,
} from '#engine';
import { isFinished, keyOf, nodes, parseTime, pods } from '#engine';
import { bestOf, tellPlaced, tellRefused } from '../../contract.ts';
import type { NodeInfo } from '../../contract.ts';
import { filter, scores } from '../../../scheduler-score/solution.ts';

interface Entry {
  readonly key: Key;
  readonly uid: string;
  attempts: number;
}

class Queues {
  readonly active = new Map<string, Entry>();
  readonly backingOff = new Map<string, Entry>();
  readonly parked = new Map<string, Entry>();
  /** Counts cluster changes. If the count grew during a scheduling attempt, the
   *  attempt may have missed a change. */
  moves = 0;

  all(): readonly Map<string, Entry>[] {
    return [this.active, this.backingOff, this.parked];
  }

  drop(uid: string): void {
    for (const queue of this.all()) queue.delete(uid);
  }

  has(uid: string): boolean {
    return this.all().some((queue) => queue.has(uid));
  }

  wakeParked(): void {
    this.moves += 1;
    for (const [uid, entry] of this.parked) this.active.set(uid, entry);
    this.parked.clear();
  }
}

export async function run(ctx: ComponentContext): Promise<void> {
  const scheduler = new Scheduler(ctx);
  scheduler.listen();
  ctx.reconcile(scheduler.wakeups, 1, () => scheduler.go());
}

class Scheduler {
  readonly wakeups: Workqueue;
  readonly #ctx: ComponentContext;
  readonly #nodes: Informer<v1.Node>;
  readonly #pods: Informer<v1.Pod>;
  readonly #queues = new Queues();
  readonly #assumed = new Map<string, { pod: v1.Pod; nodeName: NodeName }>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.wakeups = ctx.queue('pods');
    this.#nodes = ctx.informer(nodes);
    this.#pods = ctx.informer(pods);
  }

  listen(): void {
    this.#nodes.onAdd(() => this.#move());
    this.#nodes.onUpdate(() => this.#move());
    this.#nodes.onDelete(() => this.#move());
    this.#pods.onAdd((pod) => this.#enter(pod));
    this.#pods.onDelete((pod) => {
      this.#leave(pod);
      this.#move();
    });
    this.#pods.onUpdate((old, pod) => {
      if (old.metadata.uid !== pod.metadata.uid) this.#leave(old);
      // A terminating Pod cannot be bound, so release its reservation.
      if (!this.#isReady(pod) || isFinished(pod)) this.#leave(pod);
      // A new generation means that the spec changed, so the Pod may tolerate
      // more taints than before.
      const isChanged = old.metadata.generation !== pod.metadata.generation;
      if (isFinished(pod) || isChanged) this.#move();
      this.#enter(pod);
    });
  }

  async go(): Promise<void> {
    for (;;) {
      const ready = [...this.#queues.active.values()]
        .map((entry) => ({ entry, pod: this.#pods.get(entry.key) }))
        .filter((each): each is { entry: Entry; pod: v1.Pod } =>
          each.pod !== undefined && this.#isReady(each.pod));
      const [first] = ready.sort((a, b) => rank(a.pod, b.pod));
      if (first === undefined) return;
      this.#queues.active.delete(first.entry.uid);
      await this.#attempt(first.entry, first.pod);
    }
  }

  #isReady({ metadata, spec }: v1.Pod): boolean {
    const name = this.#ctx.flags['scheduler-name'] ?? 'default-scheduler';
    return spec.nodeName === undefined && spec.schedulerName === name
      && (spec.schedulingGates ?? []).length === 0
      && metadata.deletionTimestamp === undefined;
  }

  #enter(pod: v1.Pod): void {
    const { uid } = pod.metadata;
    if (this.#isReady(pod) && !this.#queues.has(uid)
      && !this.#assumed.has(uid)) {
      this.#queues.active.set(uid, { key: keyOf(pod), uid, attempts: 0 });
    }
    this.wakeups.add('go');
  }

  #leave({ metadata: { uid } }: v1.Pod): void {
    this.#queues.drop(uid);
    this.#assumed.delete(uid);
  }

  #move(): void {
    this.#queues.wakeParked();
    this.wakeups.add('go');
  }

  #putBack(entry: Entry): void {
    const { active, backingOff } = this.#queues;
    entry.attempts += 1;
    backingOff.set(entry.uid, entry);
    let ms = 500;
    for (let i = 0; i < entry.attempts && ms < 10_000; i += 1) ms *= 2;
    this.#ctx.clock.after(Math.min(ms, 10_000), () => {
      if (!backingOff.delete(entry.uid)) return;
      active.set(entry.uid, entry);
      this.wakeups.add('go');
    });
  }

  async #attempt(entry: Entry, pod: v1.Pod): Promise<void> {
    const { moves, active, parked } = this.#queues;
    const infos = infosOf(this.#nodes, this.#pods, [...this.#assumed.values()]);
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    if (open.length > 0) {
      const nodeName = bestOf(scores(pod, open));
      this.#assumed.set(entry.uid, { pod, nodeName });
      void this.#bind(entry, pod, nodeName);
      return;
    }
    try {
      await tellRefused(this.#ctx, pod, reasons.map(String));
    } catch {
      return this.#putBack(entry);
    }
    if (this.#pods.get(entry.key)?.metadata.uid !== entry.uid) return;
    const place = this.#queues.moves === moves ? parked : active;
    place.set(entry.uid, entry);
  }

  async #bind(entry: Entry, pod: v1.Pod, nodeName: NodeName): Promise<void> {
    try {
      await this.#ctx.client.pods.bind(entry.key, nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(this.#ctx, pod, nodeName);
    } catch {
      this.#assumed.delete(entry.uid);
      const now = this.#pods.get(entry.key);
      if (now?.metadata.uid === entry.uid && this.#isReady(now)) {
        this.#putBack(entry);
      }
      this.#move();
    }
  }
}

function rank(a: v1.Pod, b: v1.Pod): number {
  return (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
    || parseTime(a.metadata.creationTimestamp)
      - parseTime(b.metadata.creationTimestamp);
}

function infosOf(
  nodeLister: Lister<v1.Node>, podLister: Lister<v1.Pod>,
  coming: readonly { readonly pod: v1.Pod; readonly nodeName: NodeName }[],
): readonly NodeInfo[] {
  const all = podLister.list();
  return nodeLister.list().map((node) => ({
    node,
    pods: [
      ...all.filter(({ spec }) => spec.nodeName === node.metadata.name),
      ...coming.filter(({ nodeName }) => nodeName === node.metadata.name)
        .map(({ pod }) => pod),
    ],
  }));
}

export * from '../../../scheduler-score/solution.ts';
