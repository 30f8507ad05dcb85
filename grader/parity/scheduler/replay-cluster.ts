// Replays the Pods of a kube-scheduler recording against another scheduler, in
// a cluster of Node objects without kubelets. After each decision, the cluster
// is reset to match the recording, so that one wrong decision does not affect
// the next.

import {
  conditionOf, createClusterWithVerbs, defaultProfile, isTerminating,
  podInfoOf, SchedulerCache, VERBS_AT_HAND,
} from '@clusterwright/engine';
import type {
  Cluster, Hop, Rejection, SlotFill, v1,
} from '@clusterwright/engine';
import { nodeObject } from './recorded-decisions.ts';
import type { Placement, RecordedTable } from './recorded-decisions.ts';

const SLOT = 'kube-scheduler';

export interface SchedulerSetup {
  /** The scheduler under test, which replaces kube-scheduler. */
  readonly slot: SlotFill;
  readonly hop: Hop;
}

export interface Decision {
  /** The chosen node, or undefined if the Pod was not scheduled. */
  readonly nodeName: string | undefined;
  /** The names of the Pods that were preempted. */
  readonly victims: readonly string[];
  /** The message of the Pod's PodScheduled condition. */
  readonly message: string | undefined;
}

/** Thrown when the scheduler has failed permanently. */
export class SchedulerStopped extends Error {
  override readonly name = 'SchedulerStopped';
}

/** How long to wait for a scheduling decision, in virtual time. */
const PATIENCE_MS = 3_000;
const EVICTION_MS = 300;
const LIMIT_MS = 10_000;

export class ReplayCluster {
  readonly #cluster: Cluster;
  /** The original manifests of the scheduled Pods, by name. */
  readonly #placed = new Map<string, object>();

  constructor({ slot, hop }: SchedulerSetup) {
    this.#cluster = createClusterWithVerbs(() => VERBS_AT_HAND, {
      nodes: 0, seed: 1, storage: 'none', retention: { lastMs: 60_000 }, hop,
      slots: {
        [SLOT]: slot,
        // Disable the node controllers, because these nodes have no kubelets to
        // send heartbeats.
        'node-lifecycle-controller': 'empty',
        'taint-eviction-controller': 'empty',
      },
    });
  }

  async begin(table: RecordedTable): Promise<void> {
    const { nodes, services, priorityClasses } = table;
    await this.#create(
      [...nodes.map(nodeObject), ...services, ...priorityClasses]);
    // Remove the taint that new nodes have until their kubelet reports Ready.
    await this.#kubectl(['taint', 'nodes', '--all',
      'node.kubernetes.io/not-ready:NoSchedule-']);
  }

  async ask({ pod }: Placement): Promise<Decision> {
    const { name } = pod.metadata;
    await this.#create([pod]);
    await this.#cluster.runUntilAsync(() =>
      this.#pod(name)?.spec.nodeName !== undefined
        || this.#saidOf(name)?.status === 'False', PATIENCE_MS);
    const isRefused = this.#pod(name)?.spec.nodeName === undefined;
    // If the Pod was not scheduled, wait briefly in case the scheduler preempts
    // other Pods for it.
    if (isRefused) await this.#cluster.runAsync(EVICTION_MS);
    const said = this.#saidOf(name);
    if (isRefused && said === undefined) this.#checkThatItRuns();
    return {
      nodeName: this.#pod(name)?.spec.nodeName,
      victims: [...this.#placed.keys()].filter((other) => {
        const there = this.#pod(other);
        return there === undefined || isTerminating(there);
      }),
      message: said?.message,
    };
  }

  /** Returns why kube-scheduler's filters would reject the Pod on this node in
   *  the current cluster, or undefined if they would accept it. */
  rejectionOf(name: string, nodeName: string): Rejection | undefined {
    const cache = new SchedulerCache();
    for (const node of this.#cluster.objects<v1.Node>('nodes')) {
      cache.setNode(node);
    }
    for (const pod of this.#cluster.objects<v1.Pod>('pods')) {
      const isThere = pod.spec.nodeName !== undefined;
      if (isThere && pod.metadata.name !== name) cache.setPod(pod);
    }
    const info = podInfoOf(this.#pod(name)!);
    const node = cache.nodes.find((each) => each.name === nodeName)!;
    const { filters } = defaultProfile({
      selectorsOf: () => [], namespaceLabels: () => undefined,
    });
    for (const filter of filters) {
      const rejection = filter.filter(info, cache)?.(node);
      if (rejection !== undefined) return rejection;
    }
    return undefined;
  }

  /** Corrects the cluster after the learner's decision (`answer`), so that it
   *  matches kube-scheduler's recorded decision for this Pod. */
  async settle(
    { pod, node, victims = [] }: Placement,
    answer: Decision | undefined,
  ): Promise<void> {
    const { name } = pod.metadata;
    const placed = { ...pod, spec: { ...pod.spec, nodeName: node } };
    const isRight = answer !== undefined && answer.nodeName === node;
    const spared = (answer?.victims ?? []).filter((other) =>
      !victims.includes(other));
    const gone = [...victims, ...spared];
    if (answer !== undefined && !isRight) gone.push(name);
    if (gone.length > 0) {
      await this.#kubectl(['delete', 'pod', ...gone, '--force',
        '--grace-period=0', '--ignore-not-found']);
    }
    for (const other of victims) this.#placed.delete(other);
    const again = spared.map((other) => this.#placed.get(other)!);
    if (node !== null) {
      this.#placed.set(name, placed);
      if (!isRight) again.push(placed);
    }
    if (again.length > 0) await this.#create(again);
  }

  /** Returns the Pod's PodScheduled condition. */
  #saidOf(name: string): v1.PodCondition | undefined {
    const pod = this.#pod(name);
    return pod && conditionOf(pod, 'PodScheduled');
  }

  #checkThatItRuns(): void {
    for (const entry of this.#cluster.entries()) {
      if (entry.kind === 'says' && entry.trouble === 'failed'
        && entry.actor === SLOT) throw new SchedulerStopped(entry.text);
    }
  }

  #pod(name: string): v1.Pod | undefined {
    return this.#cluster.object<v1.Pod>('pods', `default/${name}`);
  }

  #create(objects: readonly object[]): Promise<void> {
    const list = { apiVersion: 'v1', kind: 'List', items: objects };
    return this.#kubectl(['create', '-f', '-'], JSON.stringify(list));
  }

  async #kubectl(args: readonly string[], input?: string): Promise<void> {
    const run = this.#cluster.kubectl(args, input);
    await this.#cluster.runUntilAsync(() => run.result !== undefined, LIMIT_MS);
    if (run.result?.code === 0) return;
    throw new Error(`kubectl ${args[0]}: ${run.result?.stderr ?? 'no end'}`);
  }
}
