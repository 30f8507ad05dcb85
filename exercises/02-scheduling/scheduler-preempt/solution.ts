// Preemption: no node fits a Pod, so less important ones have to leave. As few
// as possible, and where it does the least harm.
// Real thing: pkg/scheduler/framework/plugins/defaultpreemption, and
// framework/preemption for the choice among nodes.

import type { v1 } from '#engine';
import { parseTime } from '#engine';
import { overBudget } from './contract.ts';
import type { Budgets, NodeInfo, Preemption } from './contract.ts';
import { filter } from './given.ts';

// ---- stage four: preemption ----

interface Candidate extends Preemption {
  /** Smaller numbers are better; a later one counts if all before are equal. */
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
/** Sends all away who are less important, then lets those stay who can. */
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

/** Counts a Pod that has not started as the last of all. */
function startOf({ status: { startTime } }: v1.Pod): number {
  return startTime === undefined ? Infinity : parseTime(startTime);
}

export * from './given.ts';
