// Tries every subset of the lower-priority Pods and picks the cheapest.

import type { v1 } from '#engine';
import { parseTime } from '#engine';
import { overBudget } from '../../contract.ts';
import type { Budgets, NodeInfo, Preemption } from '../../contract.ts';
import { filter } from '../../given.ts';

// ---- stage four: preemption ----

export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return undefined;
  const priority = pod.spec.priority ?? 0;
  const found: { nodeName: string; victims: v1.Pod[]; harm: number[] }[] = [];
  for (const on of nodes) {
    const lower = on.pods.filter(({ spec }) => (spec.priority ?? 0) < priority);
    for (const victims of groupsOf(lower)) {
      const stay = on.pods.filter((each) => !victims.includes(each));
      if (filter(pod, { ...on, pods: stay }) !== undefined) continue;
      const harm = harmOf(victims, budgets);
      found.push({ nodeName: on.node.metadata.name, victims, harm });
    }
  }
  found.sort((a, b) => compare(a.harm, b.harm));
  return found[0];
}

function groupsOf(pods: readonly v1.Pod[]): v1.Pod[][] {
  return pods.reduce<v1.Pod[][]>((groups, pod) =>
    [...groups, ...groups.map((group) => [...group, pod])], [[]]);
}

function harmOf(victims: readonly v1.Pod[], budgets: Budgets): number[] {
  const top = Math.max(...victims.map(({ spec }) => spec.priority ?? 0));
  const oldest = victims.filter(({ spec }) => (spec.priority ?? 0) === top)
    .map(({ status: { startTime } }) =>
      (startTime === undefined ? Infinity : parseTime(startTime)));
  return [
    overBudget(victims, budgets).size, top, victims.length,
    victims.reduce((sum, { spec }) => sum + (spec.priority ?? 0), 0),
    -Math.min(...oldest),
  ];
}

function compare(a: readonly number[], b: readonly number[]): number {
  for (const [i, one] of a.entries()) if (one !== b[i]) return one - b[i]!;
  return 0;
}

export * from '../../given.ts';
