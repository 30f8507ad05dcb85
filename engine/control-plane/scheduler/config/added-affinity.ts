// The NodeAffinity plugin with `addedAffinity`: required and preferred node
// affinity that the scheduler's configuration applies to all Pods.
// Upstream: addedAffinity in pkg/scheduler/framework/plugins/nodeaffinity. The
// messages match upstream's.

import type { NodeAffinity } from '../../../machinery/api/affinity.ts';
import {
  fitsNode, preferredWeight,
} from '../../../machinery/api/node-affinity.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { FilterPlugin, Rejection, ScorePlugin } from '../framework.ts';
import { nodeAffinity } from '../plugins/node-affinity.ts';
import { normalize } from '../plugins/normalize.ts';

const ENFORCED: Rejection = {
  plugin: nodeAffinity.name,
  reasons: ["node(s) didn't match scheduler-enforced node affinity"],
  isResolvable: false,
};

export function withAddedAffinity(
  added: NodeAffinity,
): FilterPlugin & ScorePlugin {
  // A stand-in Pod with the added affinity, so that the usual matching code can
  // be reused.
  const wanting = { spec: { affinity: { nodeAffinity: added } } } as v1.Pod;
  const hasWishes =
    (added.preferredDuringSchedulingIgnoredDuringExecution ?? []).length > 0;
  return {
    ...nodeAffinity,
    filter(pod, snapshot) {
      const own = nodeAffinity.filter(pod, snapshot);
      return (info) => (fitsNode(wanting, info.node) ? own?.(info) : ENFORCED);
    },
    score(pod, snapshot, feasible) {
      const own = nodeAffinity.score(pod, snapshot, feasible);
      if (!hasWishes) return own;
      return {
        scoreOf: (info) =>
          preferredWeight(wanting, info.node) + (own?.scoreOf(info) ?? 0),
        normalize,
      };
    },
    // As in upstream, a node label change that satisfies only `addedAffinity`
    // does not requeue any Pods. Adding a new node with that label does.
    isHelpedBy: (pod, change) =>
      (!('node' in change) || fitsNode(wanting, change.node))
      && nodeAffinity.isHelpedBy(pod, change),
  };
}
