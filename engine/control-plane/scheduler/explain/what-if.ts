// A what-if scenario: a Pod and a node, possibly modified, to run the filters
// against.
// Upstream: no equivalent.

import type * as v1 from '../../../machinery/api/v1.ts';
import type { Profile, Snapshot } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';
import { asking, isPassed } from '../plugin-results.ts';
import { withNode } from '../what-if-snapshot.ts';

export interface WhatIf {
  readonly profile: Profile;
  readonly pod: PodInfo;
  /** The node under test, which is one of the snapshot's nodes. */
  readonly node: NodeInfo;
  readonly snapshot: Snapshot;
}

/** Measures how far a Pod is from fitting on the node, where 0 means that it
 *  fits. The result depends mainly on how many filters the Pod has yet to pass.
 *  The number of rejection reasons only breaks ties. */
export function distance({ profile, pod, node, snapshot }: WhatIf): number {
  const verdicts = asking(profile, pod, snapshot)(node);
  if (isPassed(verdicts)) return 0;
  const { plugin, reasons } = verdicts.at(-1)!;
  const place = profile.filters.findIndex(({ name }) => name === plugin);
  return (profile.filters.length - place) * 1_000 + reasons.length;
}

/** Returns a scenario in which `change` has modified a copy of the node or its
 *  Pod list. */
export function withOther(
  world: WhatIf,
  change: (node: NodeInfo) => void,
  which: NodeInfo = world.node,
): WhatIf {
  const other = which.copy();
  change(other);
  return {
    ...world, node: which === world.node ? other : world.node,
    snapshot: withNode(world.snapshot, which, other),
  };
}

/** Returns a scenario with a modified Node object and the same Pods. */
export function withNodeObject(
  world: WhatIf,
  change: (node: v1.Node) => v1.Node,
): WhatIf {
  return withOther(world, (node) => node.setNode(change(node.node)));
}
