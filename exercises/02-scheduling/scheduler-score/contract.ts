// The exports of scheduler.ts in this stage: the scores for each node, and the
// filter from stage one.

import { ln } from '#engine';
import type { NodeName, v1 } from '#engine';
import type { Filter, NodeInfo } from '../scheduler-filter/contract.ts';

// ---- stage one ----

export * from '../scheduler-filter/contract.ts';

// ---- stage two ----

/** Each score is an integer from 0 to 100, and higher is better. */
export type Scores = Readonly<Record<
  'TaintToleration' | 'NodeAffinity' | 'PodTopologySpread' | 'NodeResourcesFit',
  number
>>;

/** Scores every node that passed the filter. The result is keyed by node
 *  name. */
export type Score = (
  pod: v1.Pod,
  feasible: readonly NodeInfo[],
) => ReadonlyMap<NodeName, Scores>;

/** The requests to assume for a container that does not specify them. */
export const UNSAID = { cpu: '100m', memory: '200Mi' } as const;

/** How crowded a node is, by the real scheduler's formula. `siblings` counts
 *  the node's Pods with the same controller as the new Pod, and `nodes` counts
 *  the nodes that passed the filter. */
export function crowding(siblings: number, nodes: number): number {
  return Math.round(siblings * ln(nodes + 2) + 2);
}

/** What your file must export. */
export interface Learner {
  readonly filter: Filter;
  readonly scores: Score;
}
