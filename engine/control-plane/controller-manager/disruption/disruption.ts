// The disruption controller: counts the healthy Pods of each
// PodDisruptionBudget and computes how many may be evicted.
// Upstream: pkg/controller/disruption/disruption.go. The writes and Events
// match upstream's. Unlike upstream, this controller watches Pods only once a
// PDB exists. It also does not clean up a stale disruption condition on a Pod
// that was never deleted.

import type { Process } from '../../../kernel/process.ts';
import { isPodReady, setCondition } from '../../../machinery/api/conditions.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { isConflict } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Condition, Key, Time } from '../../../machinery/api/meta.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import { poddisruptionbudgets } from '../../../machinery/api/resource.ts';
import { matches } from '../../../machinery/api/selectors.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { goSelector } from '../format-selector.ts';
import { PodScales } from './pod-scales.ts';

/** If an evicted Pod has not started terminating after this long, it counts as
 *  healthy again. */
const DELETION_MS = 120_000;

const UNMANAGED = 'As a result, the status of the PDB cannot be calculated '
  + 'correctly, which may result in undefined behavior. To account for these '
  + 'pods please set ".spec.minAvailable" field of the PDB to an integer '
  + 'value.';

export const disruptionController: Component = (ctx) => {
  new DisruptionController(ctx).start();
};

interface Wanted {
  readonly expectedPods: number;
  readonly desiredHealthy: number;
}

class DisruptionController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #budgets: Informer<PodDisruptionBudget>;
  /** Created when the first PodDisruptionBudget appears. */
  #scales: PodScales | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('disruption');
    this.#budgets = ctx.informer(poddisruptionbudgets);
  }

  start(): void {
    const enqueue = (budget: PodDisruptionBudget): void => {
      this.#scales ??= new PodScales(this.#ctx, (pod) => this.#wake(pod));
      this.#queue.add(keyOf(budget));
    };
    this.#budgets.onAdd(enqueue);
    this.#budgets.onUpdate((_, budget) => enqueue(budget));
    this.#ctx.reconcile(this.#queue, 1, (key) => this.#reconcile(key));
  }

  #wake(pod: v1.Pod): void {
    const { namespace = '' } = pod.metadata;
    for (const budget of this.#budgets.list({ namespace })) {
      if (isAbout(budget, pod)) this.#queue.add(keyOf(budget));
    }
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    const budget = this.#budgets.get(key);
    if (budget === undefined || this.#scales === undefined) return;
    yield* this.#scales.synced();
    const { namespace } = budget.metadata;
    const pods = this.#scales.pods.list({ namespace })
      .filter((pod) => isAbout(budget, pod));
    if (pods.length === 0) {
      this.#ctx.client.events.event(budget, 'Normal', 'NoPods',
        'No matching pods found');
    }
    const wanted = this.#wanted(budget, pods);
    if (typeof wanted === 'string') {
      this.#ctx.client.events.event(budget, 'Warning',
        'CalculateExpectedPodCountFailed',
        `Failed to calculate the number of expected pods: ${wanted}`);
      const now = this.#ctx.clock.date();
      yield* this.#store(budget, failed(budget, wanted, now));
      return;
    }
    const disrupted = this.#disrupted(budget, pods);
    const healthy = pods.filter((pod) => isPodReady(pod)
      && !isTerminating(pod) && disrupted[pod.metadata.name] === undefined);
    yield* this.#write(budget, wanted, healthy.length, disrupted);
    const times = Object.values(disrupted).map(parseTime);
    if (times.length === 0) return;
    const now = parseTime(this.#ctx.clock.date());
    return { requeueAfterMs: Math.min(...times) + DELETION_MS - now };
  }

  /** Returns the entries to keep in status.disruptedPods. An entry is dropped
   *  once its Pod is terminating or the entry has timed out. */
  #disrupted(
    { metadata: { namespace }, status }: PodDisruptionBudget,
    pods: readonly v1.Pod[],
  ): Readonly<Record<string, Time>> {
    const now = parseTime(this.#ctx.clock.date());
    const left: Record<string, Time> = {};
    for (const pod of pods) {
      const { name } = pod.metadata;
      const since = status.disruptedPods?.[name];
      if (since === undefined || isTerminating(pod)) continue;
      if (parseTime(since) + DELETION_MS > now) left[name] = since;
      else {
        this.#ctx.client.events.event(pod, 'Warning', 'NotDeleted',
          // The namespace appears twice on purpose. Upstream also prints it in
          // place of the PDB's name.
          `Pod was expected by PDB ${namespace}/${namespace} to be deleted but `
          + 'it wasn\'t');
      }
    }
    return left;
  }

  #wanted(
    budget: PodDisruptionBudget,
    pods: readonly v1.Pod[],
  ): Wanted | string {
    const { minAvailable = 0, maxUnavailable, selector } = budget.spec;
    if (maxUnavailable === undefined && typeof minAvailable === 'number') {
      return { expectedPods: pods.length, desiredHealthy: minAvailable };
    }
    const scales = this.#scales!.of(pods);
    if (typeof scales === 'string') return scales;
    const { expected, unmanaged } = scales;
    if (unmanaged.length > 0) {
      this.#ctx.client.events.event(budget, 'Warning', 'UnmanagedPods',
        'Pods selected by this PodDisruptionBudget (selector: '
        + `${goSelector(selector)}) were found to be unmanaged. `
        + UNMANAGED);
    }
    const desired = maxUnavailable === undefined
      ? share(minAvailable, expected)
      : Math.max(0, expected - share(maxUnavailable, expected));
    return { expectedPods: expected, desiredHealthy: desired };
  }

  *#write(
    budget: PodDisruptionBudget,
    { expectedPods, desiredHealthy }: Wanted,
    currentHealthy: number,
    disruptedPods: Readonly<Record<string, Time>>,
  ): Process {
    const { metadata: { generation }, status: before } = budget;
    const disruptionsAllowed = expectedPods <= 0
      ? 0 : Math.max(0, currentHealthy - desiredHealthy);
    const condition = {
      type: 'DisruptionAllowed',
      status: disruptionsAllowed > 0 ? 'True' : 'False',
      observedGeneration: generation,
      lastTransitionTime: this.#ctx.clock.date(),
      reason: disruptionsAllowed > 0 ? 'SufficientPods' : 'InsufficientPods',
      message: '',
    } as Condition;
    const hasDisrupted = Object.keys(disruptedPods).length > 0;
    const status = {
      observedGeneration: generation,
      ...hasDisrupted && { disruptedPods },
      disruptionsAllowed,
      currentHealthy,
      desiredHealthy,
      expectedPods,
      conditions: setCondition(before.conditions, condition),
    } as PodDisruptionBudget['status'];
    yield* this.#store(budget, status);
  }

  *#store(
    budget: PodDisruptionBudget,
    status: PodDisruptionBudget['status'],
  ): Process {
    if (isEqual(status, budget.status)) return;
    const client = this.#ctx.client.resource(poddisruptionbudgets);
    try {
      yield* client.updateStatus({ ...budget, status });
    } catch (error) {
      // On a conflict, the competing update requeues this key anyway.
      if (!isConflict(error)) throw error;
    }
  }
}

/** Builds the status for a PDB whose expected Pod count is unknown. It allows
 *  no disruptions. */
function failed(
  { status }: PodDisruptionBudget,
  message: string,
  date: Time,
): PodDisruptionBudget['status'] {
  return {
    ...status,
    disruptionsAllowed: 0,
    conditions: setCondition(status.conditions, {
      type: 'DisruptionAllowed', status: 'False', reason: 'SyncFailed', message,
      lastTransitionTime: date, observedGeneration: status.observedGeneration,
    } as Condition),
  };
}

/** Whether the PDB selects the Pod. A PDB without a selector selects no
 *  Pods. */
function isAbout({ spec }: PodDisruptionBudget, pod: v1.Pod): boolean {
  return spec.selector !== undefined && matches(spec.selector, pod);
}

/** Resolves a count, or a percentage of `of` such as '50%', rounding up. */
function share(value: number | string, of: number): number {
  if (typeof value === 'number') return value;
  return Math.ceil(Number(value.slice(0, -1)) * of / 100);
}
