// Picks the node for preemption by applying the criteria one after another,
// each narrowing down the candidates.

import type { NodeName, v1 } from '#engine';
import { parseTime } from '#engine';
import { overBudget } from '../../contract.ts';
import type { Budgets, NodeInfo, Preemption } from '../../contract.ts';
import { filter } from '../../given.ts';

// ---- stage four: preemption ----

export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  let left = pod.spec.preemptionPolicy === 'Never' ? []
    : nodes.map((on) => new Emptied(pod, on, budgets))
      .filter(({ isHelp }) => isHelp);
  for (const rule of RULES) {
    const least = Math.min(...left.map(rule));
    left = left.filter((each) => rule(each) === least);
  }
  return left.at(-1)?.loss();
}

const RULES: readonly ((one: Emptied) => number)[] = [
  ({ kept, victims }) => victims.filter((each) => kept.has(each)).length,
  ({ victims }) => Math.max(...victims.map(priority)),
  // Sums the victims' priorities, adding 2^31 to each so that an extra victim
  // never lowers the cost. Upstream computes the same sum.
  ({ victims }) => victims.reduce((sum, each) => sum + priority(each) + 2 ** 31,
    0),
  ({ victims }) => {
    const top = Math.max(...victims.map(priority));
    return -Math.min(...victims.filter((each) => priority(each) === top)
      .map(begun));
  },
];

const priority = ({ spec }: v1.Pod): number => spec.priority ?? 0;
const begun = ({ status: { startTime } }: v1.Pod): number =>
  (startTime ? parseTime(startTime) : Number.MAX_SAFE_INTEGER);

/** Removes a node's lower-priority Pods, and puts back those that fit. */
class Emptied {
  readonly isHelp: boolean;
  readonly kept: ReadonlySet<v1.Pod>;
  readonly victims: readonly v1.Pod[];
  readonly #name: NodeName;

  constructor(pod: v1.Pod, on: NodeInfo, budgets: Budgets) {
    this.#name = on.node.metadata.name;
    const lower = [...on.pods].filter((each) => priority(each) < priority(pod))
      .sort((a, b) => priority(b) - priority(a) || begun(a) - begun(b));
    const pods = new Set(on.pods);
    const fits = (): boolean =>
      filter(pod, { node: on.node, pods: [...pods] }) === undefined;
    for (const each of lower) pods.delete(each);
    this.isHelp = fits();
    this.kept = overBudget(lower, budgets);
    const order = [...lower].sort((a, b) =>
      Number(this.kept.has(b)) - Number(this.kept.has(a)));
    this.victims = order.filter((each) => {
      pods.add(each);
      return !fits() && pods.delete(each);
    });
  }

  loss(): Preemption {
    return { nodeName: this.#name, victims: this.victims };
  }
}

export * from '../../given.ts';
