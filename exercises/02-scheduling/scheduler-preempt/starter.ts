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

/** Called for a Pod that no node can take now. */
export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  // TODO 4: does this Pod want to send anybody away?
  let best: Preemption | undefined;
  for (const on of nodes) {
    const found = lossOn(pod, on, budgets);
    // TODO 3: which of the two does less harm?
    best ??= found;
  }
  return best;
}

/** Says whom this node would lose; undefined: that would not help. */
function lossOn(
  pod: v1.Pod, on: NodeInfo, budgets: Budgets,
): Preemption | undefined {
  const lower: v1.Pod[] = []; // TODO 1: who is less important than the Pod?
  const stay = on.pods.filter((each) => !lower.includes(each));
  if (filter(pod, { ...on, pods: stay }) !== undefined) return undefined;
  const victims = lower; // TODO 2: and who of them can stay after all?
  void [budgets, overBudget, parseTime];
  return { nodeName: on.node.metadata.name, victims };
}

export * from './given.ts';
