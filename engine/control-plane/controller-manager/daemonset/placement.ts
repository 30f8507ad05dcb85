// Decides which nodes should run a DaemonSet's Pods, and pins each Pod to its
// node.
// Upstream: NodeShouldRunDaemonPod and pkg/controller/daemon/util.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import type { New } from '../../../machinery/api/meta.ts';
import { fitsNode } from '../../../machinery/api/node-affinity.ts';
import { findUntolerated } from '../../../machinery/api/tolerations.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

/** Tolerations added to every DaemonSet Pod, because such Pods often manage the
 *  node itself. */
const TOLERATIONS: readonly v1.Toleration[] = [
  toleration('not-ready', 'NoExecute'),
  toleration('unreachable', 'NoExecute'),
  toleration('disk-pressure', 'NoSchedule'),
  toleration('memory-pressure', 'NoSchedule'),
  toleration('pid-pressure', 'NoSchedule'),
  toleration('unschedulable', 'NoSchedule'),
];
const NO_NETWORK = toleration('network-unavailable', 'NoSchedule');

function toleration(name: string, effect: v1.TaintEffect): v1.Toleration {
  return { key: `node.kubernetes.io/${name}`, operator: 'Exists', effect };
}

export interface NodeEligibility {
  /** Whether a new Pod should be created on the node. */
  readonly mayCome: boolean;
  /** Whether a Pod that is already on the node may keep running. */
  readonly mayStay: boolean;
}

export function placeOn(
  { spec: { template } }: appsv1.DaemonSet,
  node: v1.Node,
): NodeEligibility {
  const { spec } = template;
  const isElsewhere = spec.nodeName !== undefined
    && spec.nodeName !== node.metadata.name;
  if (isElsewhere || !fitsNode({ spec } as v1.Pod, node)) {
    return { mayCome: false, mayStay: false };
  }
  const tolerations = tolerationsOf(spec);
  const { taints } = node.spec ?? {};
  const isDriven = findUntolerated(taints, tolerations, ['NoExecute']);
  const isBarred = findUntolerated(taints, tolerations, ['NoSchedule']);
  return {
    mayCome: isDriven === undefined && isBarred === undefined,
    mayStay: isDriven === undefined,
  };
}

function tolerationsOf(spec: v1.PodSpec): readonly v1.Toleration[] {
  const own = spec.hostNetwork ? [...TOLERATIONS, NO_NETWORK] : TOLERATIONS;
  return [...spec.tolerations ?? [], ...own];
}

/** Pins a Pod to a node with node affinity, so that the scheduler can bind it
 *  only there. */
export function forNode(pod: New<v1.Pod>, name: string): New<v1.Pod> {
  const { spec } = pod;
  return {
    ...pod,
    spec: {
      ...spec,
      affinity: {
        ...spec.affinity,
        nodeAffinity: {
          ...spec.affinity?.nodeAffinity,
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [{
              matchFields: [
                { key: 'metadata.name', operator: 'In', values: [name] },
              ],
            }],
          },
        },
      },
      tolerations: tolerationsOf(spec),
    },
  };
}

/** Returns the node that the Pod runs on. For a Pod that is not bound yet,
 *  returns the node named in its node affinity. */
export function nodeNameOf({ spec }: v1.Pod): string {
  if (spec.nodeName) return spec.nodeName;
  const [term] = spec.affinity?.nodeAffinity
    ?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  return term?.matchFields?.[0]?.values?.[0] ?? '';
}
