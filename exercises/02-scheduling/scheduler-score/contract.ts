// Types of what scheduler.ts exports in this stage: how good each node is, and
// the filter of stage one.

import { ln } from '#engine';
import type { NodeName, v1 } from '#engine';
import type { Filter, NodeInfo } from '../scheduler-filter/contract.ts';

// ---- stage one ----

export * from '../scheduler-filter/contract.ts';

// ---- stage two ----

/** Whole numbers from 0 to 100. The best is 100. */
export type Scores = Readonly<Record<
  'TaintToleration' | 'NodeAffinity' | 'PodTopologySpread' | 'NodeResourcesFit',
  number
>>;

/** Says how good each of the nodes is that may take the Pod, by its name. */
export type Score = (
  pod: v1.Pod,
  feasible: readonly NodeInfo[],
) => ReadonlyMap<NodeName, Scores>;

/** Counts for a container that does not say how much it needs. */
export const UNSAID = { cpu: '100m', memory: '200Mi' } as const;

/** Says how crowded a node is: siblings are the Pods there that have the same
 *  controller, nodes are all that may take the Pod. The formula is the real
 *  scheduler's. */
export function crowding(siblings: number, nodes: number): number {
  return Math.round(siblings * ln(nodes + 2) + 2);
}

/** Functions that the harness finds in your file. */
export interface Learner {
  readonly filter: Filter;
  readonly scores: Score;
}
