// Applies an HPA's scaling behavior to a recommended replica count: recent
// recommendations stabilize it, and policies limit the rate of change.
// Upstream: stabilizeRecommendation…, convertDesiredReplicas… and
// calculateScale…Limit… of pkg/controller/podautoscaler/horizontal.go. The
// results and messages match upstream's.

import type * as autoscalingv2 from '../../../machinery/api/autoscalingv2.ts';
import type { Millis } from '../../../machinery/api/meta.ts';

type Rules = autoscalingv2.HPAScalingRules;
type Behavior = autoscalingv2.HorizontalPodAutoscalerBehavior;

/** If the HPA has no `spec.behavior`, a single sync may always scale up to at
 *  least this many replicas. */
const SCALE_UP_MIN = 4;

interface Recommendation {
  readonly at: Millis;
  readonly replicas: number;
}

interface ScaleEvent {
  readonly at: Millis;
  /** The number of replicas added, or a negative number if they were
   *  removed. */
  readonly change: number;
}

export interface ScaleRequest {
  readonly now: Millis;
  readonly current: number;
  readonly desired: number;
  readonly min: number;
  readonly max: number;
  readonly behavior: Behavior | undefined;
  /** The scale-down stabilization window to use if the HPA's `spec.behavior`
   *  sets none. */
  readonly downWindowMs: Millis;
}

export interface Reason {
  readonly reason: string;
  readonly message: string;
}

export interface ScaleDecision {
  readonly replicas: number;
  /** Reason for the condition AbleToScale. */
  readonly able: Reason;
  /** Reason for the condition ScalingLimited. */
  readonly limited: Reason & { readonly isLimited: boolean };
}

/** The replica counts allowed right now, with the reason for each bound. */
interface Range {
  readonly from: number;
  readonly to: number;
  readonly tooFew: Reason;
  readonly tooMany: Reason;
}

const READY: Reason = {
  reason: 'ReadyForNewScale', message: 'recommended size matches current size',
};
const UP_STABILIZED: Reason = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the '
    + 'lowest recent recommendation',
};
const DOWN_STABILIZED: Reason = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the '
    + 'highest recent recommendation',
};
const WITHIN: Reason = {
  reason: 'DesiredWithinRange',
  message: 'the desired count is within the acceptable range',
};
const TOO_FEW: Reason = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
};
const TOO_MANY: Reason = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
};
const UP_LIMIT: Reason = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum '
    + 'scale rate',
};
const DOWN_LIMIT: Reason = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum '
    + 'scale rate',
};

/** The recent recommendations and scale events of one HPA. */
export class ScaleHistory {
  #recommendations: readonly Recommendation[];
  #events: readonly ScaleEvent[] = [];

  /** `replicas` is the target's initial replica count. */
  constructor(now: Millis, replicas: number) {
    this.#recommendations = [{ at: now, replicas }];
  }

  /** Records a recommendation and returns the replica count after stabilization
   *  and limits. */
  judge(wish: ScaleRequest): ScaleDecision {
    const steady = wish.behavior === undefined
      ? this.#steadied(wish, 0, wish.downWindowMs)
      : this.#steadied(wish, windowOf(wish.behavior.scaleUp) ?? 0,
        windowOf(wish.behavior.scaleDown) ?? wish.downWindowMs);
    const { from, to, tooFew, tooMany } = this.#range(wish, steady);
    const replicas = Math.min(Math.max(steady, from), to);
    const limit = steady < from ? tooFew : steady > to ? tooMany : WITHIN;
    return {
      replicas,
      able: steady === wish.desired ? READY
        : wish.desired >= wish.current && wish.behavior !== undefined
          ? UP_STABILIZED : DOWN_STABILIZED,
      limited: { ...limit, isLimited: replicas !== steady },
    };
  }

  /** Records a change in the replica count, which counts against the rate
   *  limits of the HPA's scaling policies. */
  scaled(now: Millis, change: number, behavior: Behavior | undefined): void {
    if (behavior === undefined) return;
    const longest = Math.max(0, ...[behavior.scaleUp, behavior.scaleDown]
      .flatMap((rules) => rules?.policies ?? [])
      .map(({ periodSeconds }) => periodSeconds)) * 1_000;
    this.#events = [...this.#events, { at: now, change }]
      .filter(({ at }) => at >= now - longest);
  }

  #steadied(
    { now, current, desired, behavior }: ScaleRequest,
    upMs: Millis,
    downMs: Millis,
  ): number {
    const since = (ms: Millis): readonly number[] => this.#recommendations
      .filter(({ at }) => at > now - ms).map(({ replicas }) => replicas);
    const least = Math.min(desired, ...since(upMs));
    const most = Math.max(desired, ...since(downMs));
    this.#recommendations = [
      ...this.#recommendations.filter(({ at }) =>
        at > now - Math.max(upMs, downMs)),
      { at: now, replicas: desired },
    ];
    // If the HPA has no `spec.behavior`, only scaling down is stabilized.
    return behavior === undefined ? most
      : Math.min(Math.max(current, least), most);
  }

  #range(
    { now, current, min, max, behavior }: ScaleRequest,
    steady: number,
  ): Range {
    const range = { from: min, to: max, tooFew: TOO_FEW, tooMany: TOO_MANY };
    if (behavior === undefined) {
      const limit = Math.max(2 * current, SCALE_UP_MIN);
      return max > limit ? { ...range, to: limit, tooMany: UP_LIMIT } : range;
    }
    if (steady === current) return { ...range, from: steady, to: steady };
    if (steady > current) {
      const limit = Math.max(current,
        this.#limit(now, current, behavior.scaleUp ?? {}, 1));
      return max > limit
        ? { ...range, from: current, to: limit, tooMany: UP_LIMIT }
        : { ...range, from: current };
    }
    const limit = Math.min(current,
      this.#limit(now, current, behavior.scaleDown ?? {}, -1));
    return min < limit
      ? { ...range, from: limit, to: current, tooFew: DOWN_LIMIT }
      : { ...range, to: current };
  }

  /** Returns the replica count that the policies allow scaling to now. `way` is
   *  1 for up and -1 for down. */
  #limit(
    now: Millis,
    current: number,
    { selectPolicy, policies = [] }: Rules,
    way: 1 | -1,
  ): number {
    if (selectPolicy === 'Disabled') return current;
    const limits = policies.map(({ type, value, periodSeconds }) => {
      const changed = this.#events
        .filter(({ at }) => at > now - periodSeconds * 1_000)
        .reduce((total, { change }) => total + change, 0);
      const before = current - changed;
      if (type === 'Pods') return before + way * value;
      const share = before * (1 + way * value / 100);
      return way > 0 ? Math.ceil(share) : Math.trunc(share);
    });
    const isLargest = (selectPolicy === 'Min') === (way < 0);
    return isLargest ? Math.max(...limits) : Math.min(...limits);
  }
}

function windowOf(rules: Rules | undefined): Millis | undefined {
  const seconds = rules?.stabilizationWindowSeconds;
  return seconds === undefined ? undefined : seconds * 1_000;
}
