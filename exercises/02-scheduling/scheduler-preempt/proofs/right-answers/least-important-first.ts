// Removes Pods, lowest priority first, until the new Pod fits. Then it puts
// back those that did not need to go.

import type { v1 } from '#engine';
import { overBudget } from '../../contract.ts';
import type { Budgets, NodeInfo, Preemption } from '../../contract.ts';
import { filter } from '../../given.ts';

// ---- stage four: preemption ----

export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return undefined;
  return nodes.flatMap((on) => lossOf(pod, on, budgets) ?? [])
    .sort((a, b) => a.violations - b.violations || a.top - b.top
      || a.victims.length - b.victims.length || a.sum - b.sum
      // ISO timestamps sort correctly as strings.
      || (a.since < b.since ? 1 : a.since > b.since ? -1 : 0))[0];
}

const NOT_YET = '9999';

function since({ status }: v1.Pod): string {
  return status.startTime ?? NOT_YET;
}

function lossOf(pod: v1.Pod, on: NodeInfo, budgets: Budgets) {
  const fits = (without: readonly v1.Pod[]): boolean => filter(pod, {
    ...on, pods: on.pods.filter((each) => !without.includes(each)),
  }) === undefined;
  const lower = on.pods
    .filter(({ spec }) => spec.priority! < pod.spec.priority!)
    .sort((a, b) => b.spec.priority! - a.spec.priority!
      || (since(a) < since(b) ? -1 : 1));
  const kept = overBudget(lower, budgets);
  const queue = [...kept, ...lower.filter((each) => !kept.has(each))];
  let victims: v1.Pod[] = [];
  while (!fits(victims)) {
    const next = queue.pop();
    if (next === undefined) return undefined;
    victims = [next, ...victims];
  }
  for (const each of victims) {
    const fewer = victims.filter((one) => one !== each);
    if (fits(fewer)) victims = fewer;
  }
  const top = Math.max(...victims.map(({ spec }) => spec.priority!));
  return {
    nodeName: on.node.metadata.name, victims, top,
    violations: victims.filter((each) => kept.has(each)).length,
    sum: victims.reduce((all, { spec }) => all + spec.priority!, 0),
    since: victims.filter(({ spec }) => spec.priority === top)
      .map(since).sort()[0]!,
  };
}

export * from '../../given.ts';
