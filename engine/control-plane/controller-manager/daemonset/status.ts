// Computes a DaemonSet's status.
// Upstream: updateDaemonSetStatus of pkg/controller/daemon.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isPodReady } from '../../../machinery/api/conditions.ts';
import { defined } from '../../../machinery/api/defined.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

/** The state of a DaemonSet on one node. */
export interface NodePodState {
  readonly isWanted: boolean;
  /** The DaemonSet's oldest Pod on the node, if any. */
  readonly pod: v1.Pod | undefined;
  readonly isAvailable: boolean;
  /** Whether `pod` was created from the DaemonSet's current template. */
  readonly isFresh: boolean;
}

export function statusOf(
  { metadata, status }: appsv1.DaemonSet,
  nodes: readonly NodePodState[],
): appsv1.DaemonSetStatus {
  const wanted = nodes.filter(({ isWanted }) => isWanted);
  const count = (
    list: readonly NodePodState[],
    test: (each: NodePodState) => boolean,
  ) =>
    list.filter((each) => each.pod !== undefined && test(each)).length;
  const available = count(wanted, ({ isAvailable }) => isAvailable);
  const updated = count(wanted, ({ isFresh }) => isFresh);
  return defined({
    ...status,
    currentNumberScheduled: count(wanted, () => true),
    numberMisscheduled: count(nodes, ({ isWanted }) => !isWanted),
    desiredNumberScheduled: wanted.length,
    numberReady: count(wanted, ({ pod }) => isPodReady(pod!)),
    observedGeneration: metadata.generation,
    updatedNumberScheduled: updated || undefined,
    numberAvailable: available || undefined,
    numberUnavailable: wanted.length - available || undefined,
  }) as appsv1.DaemonSetStatus;
}
