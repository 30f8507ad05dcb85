// Preemption: when a Pod fits on no node, evict Pods of lower priority. Evict
// as few as possible, from the node where that is least disruptive.
// Real thing: pkg/scheduler/framework/plugins/defaultpreemption, and
// framework/preemption for the choice among nodes.

import type { v1 } from '#engine';
import { parseTime } from '#engine';
import { overBudget } from './contract.ts';
import type { Budgets, NodeInfo, Preemption } from './contract.ts';
import { filter } from './given.ts';

// ---- stage four: preemption ----

interface Candidate extends Preemption {
  /** The cost, where lower is better. Later entries only break ties. */
  readonly harm: readonly number[];
}

// #region choose
export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return undefined;
  let best: Candidate | undefined;
  for (const on of nodes) {
    const found = candidateOn(pod, on, budgets);
    if (found === undefined) continue;
    if (best === undefined || isLess(found.harm, best.harm)) best = found;
  }
  return best;
}
// #endregion choose

// #region candidate
/** Removes all lower-priority Pods, then puts back those that still fit. */
function candidateOn(
  pod: v1.Pod, on: NodeInfo, budgets: Budgets,
): Candidate | undefined {
  const lower = on.pods
    .filter((each) => priorityOf(each) < priorityOf(pod))
    .sort((a, b) => priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b));
  let stay = on.pods.filter((each) => !lower.includes(each));
  if (filter(pod, { ...on, pods: stay }) !== undefined) return undefined;
  const kept = overBudget(lower, budgets);
  const victims: v1.Pod[] = [];
  for (const each of [...kept, ...lower.filter((one) => !kept.has(one))]) {
    const more = [...stay, each];
    if (filter(pod, { ...on, pods: more }) === undefined) stay = more;
    else victims.push(each);
  }
  const harm = harmOf(victims, victims.filter((each) => kept.has(each)).length);
  return { nodeName: on.node.metadata.name, victims, harm };
}
// #endregion candidate

// #region harm
function harmOf(victims: readonly v1.Pod[], violations: number): number[] {
  const priorities = victims.map(priorityOf);
  const top = Math.max(...priorities);
  const first = Math.min(...victims
    .filter((each) => priorityOf(each) === top).map(startOf));
  const sum = priorities.reduce((all, each) => all + each, 0);
  return [violations, top, victims.length, sum, -first];
}
// #endregion harm

function isLess(one: readonly number[], other: readonly number[]): boolean {
  const i = one.findIndex((value, at) => value !== other[at]);
  return i >= 0 && one[i]! < other[i]!;
}

function priorityOf({ spec }: v1.Pod): number {
  return spec.priority ?? 0;
}

/** The start time. A Pod that has not started counts as the newest. */
function startOf({ status: { startTime } }: v1.Pod): number {
  return startTime === undefined ? Infinity : parseTime(startTime);
}

export * from './given.ts';
