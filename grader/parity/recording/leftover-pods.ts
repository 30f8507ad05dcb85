// Pods left over from other scenarios when a recording began. A recording
// covers only its own namespaces, but the real scheduler saw these Pods too, so
// the replay needs them to make the same decisions.

export interface Neighbour {
  readonly name: string;
  readonly node: string;
  /** The Pod's CPU request, such as '100m'. */
  readonly cpu: string;
}

/** The namespace in which a replay creates leftover Pods. Comparisons with the
 *  recording ignore it. */
export const NEIGHBOURHOOD = 'neighbours';

/** The Pods that were left over in the real cluster, by the name of the
 *  recording. */
export const NEIGHBOURS: ReadonlyMap<string, readonly Neighbour[]> = new Map([
  // The real cluster still had the Pods of the `unschedulable` scenario, which
  // had ended three seconds before this recording. So node-2 was full at first,
  // and two Pods were unschedulable until the Pod `fourth` was gone.
  ['preemption', [
    { name: 'fourth', node: 'node-2', cpu: '1500m' },
    { name: 'gpu', node: 'node-2', cpu: '100m' },
    { name: 'picky', node: 'node-3', cpu: '100m' },
    { name: 'gated', node: 'node-1', cpu: '100m' },
  ]],
]);
