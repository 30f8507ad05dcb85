// The exports of scheduler.ts in this stage: the earlier stages, and the
// scheduling loop that calls them. This file also has functions that your loop
// can use.

import { conditionOf, keyOf } from '#engine';
import type { ComponentContext, NodeName, v1 } from '#engine';
import { UNSAID } from '../scheduler-score/contract.ts';
import type { Filter, Score, Scores } from '../scheduler-score/contract.ts';

export * from '../scheduler-score/contract.ts';

/** Returns a copy of the Pod in which missing cpu and memory requests are
 *  filled in with the scheduler's defaults for scoring (`UNSAID`). */
export function withUnsaid(pod: v1.Pod): v1.Pod {
  const asking = (container: v1.Container): v1.Container => {
    const { resources } = container;
    const requests = { ...UNSAID, ...resources?.requests };
    return { ...container, resources: { ...resources, requests } };
  };
  const { containers, initContainers = [] } = pod.spec;
  return {
    ...pod, spec: {
      ...pod.spec, containers: containers.map(asking),
      initContainers: initContainers.map(asking),
    },
  };
}

const WEIGHTS: Scores = {
  TaintToleration: 3, NodeAffinity: 2, PodTopologySpread: 2,
  NodeResourcesFit: 1,
};

// ---- stage three ----

/** What your file must export. */
export interface Learner {
  readonly filter: Filter;
  readonly scores: Score;
  /** Called once each time the scheduler starts, with no saved state. */
  run(ctx: ComponentContext): Promise<void>;
}

/** The node with the highest weighted total. Ties go to the first by name. */
export function bestOf(scores: ReadonlyMap<NodeName, Scores>): NodeName {
  const plugins = Object.keys(WEIGHTS) as (keyof Scores)[];
  const totals = [...scores].map(([name, each]) => ({
    name, total: plugins.reduce((sum, plugin) =>
      sum + WEIGHTS[plugin] * each[plugin], 0),
  }));
  totals.sort((one, other) => other.total - one.total
    || (one.name < other.name ? -1 : 1));
  return totals[0]!.name;
}

/** Records a `Scheduled` Event that says which node the Pod was bound to. */
export function tellPlaced(
  { client }: ComponentContext, pod: v1.Pod, nodeName: NodeName,
): void {
  client.events.event(pod, 'Normal', 'Scheduled',
    `Successfully assigned ${keyOf(pod)} to ${nodeName}`,
    { action: 'Binding' });
}

/** Reports why a Pod is unschedulable, in an Event and in its `PodScheduled`
 *  condition. `reasons` has one entry per node. Rejects if the condition could
 *  not be written. */
export async function tellRefused(
  { client, clock }: ComponentContext, pod: v1.Pod, reasons: readonly string[],
): Promise<void> {
  const message = sentenceOf(reasons);
  client.events.event(pod, 'Warning', 'FailedScheduling', message,
    { action: 'Scheduling' });
  const old = conditionOf(pod, 'PodScheduled');
  if (old?.status === 'False' && old.message === message) return;
  const { uid, generation } = pod.metadata;
  const condition = {
    type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message,
    lastTransitionTime: old?.lastTransitionTime ?? clock.date(),
    observedGeneration: generation,
  };
  await client.pods.patch(keyOf(pod), {
    strategic: { metadata: { uid }, status: { conditions: [condition] } },
  }, { subresource: 'status' });
}

/** Summarizes the reasons, as in '0/3 nodes are available: 1 Too many pods, 2
 *  Insufficient cpu.' */
function sentenceOf(reasons: readonly string[]): string {
  if (reasons.length === 0) return 'no nodes available to schedule pods';
  const counts = new Map<string, number>();
  for (const reason of reasons) {
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  const parts = [...counts].map(([reason, count]) => `${count} ${reason}`);
  return `0/${reasons.length} nodes are available: ${
    parts.sort().join(', ')}.`;
}
