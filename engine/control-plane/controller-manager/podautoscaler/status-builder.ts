// Builds an HPA's status during a sync.
// Upstream: setCondition and setStatus of
// pkg/controller/podautoscaler/horizontal.go.

import { setCondition } from '../../../machinery/api/conditions.ts';
import { defined } from '../../../machinery/api/defined.ts';
import type * as autoscalingv2 from '../../../machinery/api/autoscalingv2.ts';
import type { Time } from '../../../machinery/api/meta.ts';
import type { Reason } from './scale-history.ts';

type Status = autoscalingv2.HorizontalPodAutoscalerStatus;
type ConditionType = 'AbleToScale' | 'ScalingActive' | 'ScalingLimited';

export class StatusDraft {
  readonly #date: Time;
  #status: Status;

  constructor(status: Status, date: Time) {
    this.#status = status;
    this.#date = date;
  }

  get status(): Status {
    return this.#status;
  }

  condition(
    type: ConditionType,
    isSo: boolean,
    { reason, message }: Reason,
  ): void {
    this.#status = {
      ...this.#status,
      conditions: setCondition(this.#status.conditions, {
        type, status: isSo ? 'True' : 'False', lastTransitionTime: this.#date,
        reason, message,
      }),
    };
  }

  /** Sets the current and desired replica counts and the measured metrics.
   *  `isScaled` also updates lastScaleTime. */
  numbers(
    current: number,
    desired: number,
    metrics: readonly autoscalingv2.MetricStatus[] | undefined,
    isScaled: boolean,
  ): void {
    const { lastScaleTime, conditions } = this.#status;
    this.#status = defined({
      lastScaleTime: isScaled ? this.#date : lastScaleTime,
      // Omit a zero, as the API server does.
      currentReplicas: current || undefined,
      desiredReplicas: desired,
      currentMetrics: metrics,
      conditions,
    }) as Status;
  }
}
