// Pods left over from other scenarios when a recording began. A recording
// covers only its own namespaces, but the real scheduler saw these Pods too, so
// the replay needs them to make the same decisions.

export interface Neighbour {
  readonly name: string;
  readonly node: string;
  /** The Pod's CPU request, such as '100m'. */
  readonly cpu: string;
}

/** The namespace for these Pods, which comparisons ignore. */
export const NEIGHBOURHOOD = 'neighbours';

/** The leftover Pods, by scenario name. */
export const NEIGHBOURS: ReadonlyMap<string, readonly Neighbour[]> = new Map([
  // The `unschedulable` scenario had ended in the same cluster three seconds
  // earlier, and its Pods were still there. As a result, node-2 was full at
  // first, and two Pods were unschedulable until the Pod `fourth` was gone.
  ['preemption', [
    { name: 'fourth', node: 'node-2', cpu: '1500m' },
    { name: 'gpu', node: 'node-2', cpu: '100m' },
    { name: 'picky', node: 'node-3', cpu: '100m' },
    { name: 'gated', node: 'node-1', cpu: '100m' },
  ]],
]);
