// The reasons why the kubelet terminates a Pod that was not deleted: the Pod
// exceeded activeDeadlineSeconds, or the node needs the Pod's resources.
// Upstream: pkg/kubelet/active_deadline.go, and the status passed to killPodNow
// (pkg/kubelet/pod_workers.go). The reasons and messages match upstream's.

import type { Millis } from '../../machinery/api/meta.ts';
import { parseTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';

/** The status reason and message for a Pod that the kubelet terminates. */
export interface Termination {
  readonly reason: string;
  readonly message: string;
  /** Overrides the Pod's termination grace period. */
  readonly graceMs?: Millis;
  readonly condition?: {
    readonly type: 'DisruptionTarget';
    readonly reason: 'TerminationByKubelet';
    readonly message: string;
  };
}

export const DEADLINE_EXCEEDED: Termination = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

/** Returns the milliseconds until activeDeadlineSeconds expires. The result is
 *  negative after the deadline. */
export function msToDeadline(
  { spec: { activeDeadlineSeconds } }: v1.Pod,
  startTime: string | undefined,
  date: string,
): Millis {
  if (activeDeadlineSeconds === undefined || startTime === undefined) {
    return Infinity;
  }
  const active = parseTime(date) - parseTime(startTime);
  return activeDeadlineSeconds * 1_000 - active;
}

/** The Pods that this kubelet is terminating to free node resources, by UID. */
export class Terminations {
  readonly #endings = new Map<string, Termination>();

  add(uid: string, ending: Termination): void {
    this.#endings.set(uid, ending);
  }

  get(uid: string): Termination | undefined {
    return this.#endings.get(uid);
  }

  forget(uid: string): void {
    this.#endings.delete(uid);
  }
}
