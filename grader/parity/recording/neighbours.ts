// Pods of other scenarios that stood in a recording's cluster when it began.
// A recording has its own namespaces alone, but its scheduler saw these Pods,
// too: without them the engine would decide about another cluster.

export interface Neighbour {
  readonly name: string;
  readonly node: string;
  /** CPU that it asks for: '100m'. */
  readonly cpu: string;
}

/** Namespace in which they are put. A comparison leaves it out. */
export const NEIGHBOURHOOD = 'neighbours';

/** Neighbours by scenario. */
export const NEIGHBOURS: ReadonlyMap<string, readonly Neighbour[]> = new Map([
  // `unschedulable` had ended in the same cluster three seconds before, and its
  // Pods had not gone yet. So node-2 was full at first, and two Pods were
  // refused until `fourth` had left it.
  ['preemption', [
    { name: 'fourth', node: 'node-2', cpu: '1500m' },
    { name: 'gpu', node: 'node-2', cpu: '100m' },
    { name: 'picky', node: 'node-3', cpu: '100m' },
    { name: 'gated', node: 'node-1', cpu: '100m' },
  ]],
]);
