// Reports why a Pod was not scheduled: in an Event, and in the Pod's
// PodScheduled condition and nominatedNodeName.
// Upstream: pkg/scheduler/schedule_one.go (handleSchedulingFailure, updatePod).

import { conditionOf } from '../../machinery/api/conditions.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';

export interface Report {
  /** 'Unschedulable' if no node fits, and 'SchedulerError' if an error
   *  occurred. */
  readonly reason: 'Unschedulable' | 'SchedulerError';
  readonly message: string;
  /** The new nominated node. Null clears it, and absent leaves it unchanged. */
  readonly nominatedNodeName?: string | null;
}

export function report(
  ctx: ComponentContext,
  pod: v1.Pod,
  { reason, message, nominatedNodeName }: Report,
): void {
  noteFailure(ctx, pod, message);
  const old = conditionOf(pod, 'PodScheduled');
  const isSaid = old?.status === 'False' && old.reason === reason
    && old.message === message;
  const isNominated = nominatedNodeName === undefined
    || (nominatedNodeName ?? '') === (pod.status.nominatedNodeName ?? '');
  if (isSaid && isNominated) return;
  const { generation: observedGeneration } = pod.metadata;
  const condition = {
    type: 'PodScheduled', status: 'False', reason, message,
    lastTransitionTime: old?.status === 'False'
      ? old.lastTransitionTime : ctx.clock.date(),
    ...(observedGeneration === undefined ? {} : { observedGeneration }),
  };
  const status = {
    ...(isSaid ? {} : { conditions: [condition] }),
    ...(isNominated ? {} : { nominatedNodeName }),
  };
  const patched = ctx.client.pods.patch(keyOf(pod), { strategic: { status } },
    { subresource: 'status' });
  void patched.catch((error: Error) => ctx.log(error.message));
}

export function noteFailure(
  { client }: ComponentContext,
  pod: v1.Pod,
  message: string,
): void {
  client.events.event(pod, 'Warning', 'FailedScheduling', message,
    { action: 'Scheduling', reporter: pod.spec.schedulerName! });
}
