// The HorizontalPodAutoscaler controller: every 15 s, it reads Pod metrics and
// sets the target's replica count.
// Upstream: pkg/controller/podautoscaler/horizontal.go. The writes, Events and
// messages match upstream's. Unlike upstream, the controller starts only when
// the first HPA appears.

import type { Process } from '../../../kernel/process.ts';
import type { HorizontalPodAutoscaler }
  from '../../../machinery/api/autoscalingv2.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { isApiError } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key, Millis } from '../../../machinery/api/meta.ts';
import { horizontalpodautoscalers, pods }
  from '../../../machinery/api/resource.ts';
import { matchesText } from '../../../machinery/api/selectors.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext }
  from '../../../machinery/contract/component.ts';
import { durationOf, numberOf } from '../../../machinery/contract/flags.ts';
import { proposalsOf } from './metric-proposals.ts';
import { readScale, writeScale } from './scale-client.ts';
import type { ScaleTarget } from './scale-client.ts';
import { ScaleHistory } from './scale-history.ts';
import { StatusDraft } from './status-builder.ts';

const WORKERS = 5;
/** The delay before retrying a scale update that hit a conflict. */
const CONFLICT_MS: Millis = 10;
const FLAG = 'horizontal-pod-autoscaler-';

export const horizontalPodAutoscalerController: Component = (ctx) => {
  new HorizontalController(ctx).start();
};

/** Outcome of a sync. */
interface Decision {
  readonly replicas: number;
  /** The reason given in the rescale Event, or '' if there is nothing to
   *  scale. */
  readonly reason: string;
  readonly metrics?: Parameters<StatusDraft['numbers']>[2];
}

/** The state of one sync of one HPA. */
interface Sync {
  readonly autoscaler: HorizontalPodAutoscaler;
  readonly draft: StatusDraft;
  readonly found: ScaleTarget;
  readonly current: number;
  readonly history: ScaleHistory;
}

class HorizontalController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #autoscalers;
  readonly #pods;
  readonly #histories = new Map<Key, ScaleHistory>();
  /** The label selector string of each HPA's target, by HPA key. */
  readonly #selectors = new Map<Key, string>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('horizontalpodautoscaler');
    this.#autoscalers = ctx.informer(horizontalpodautoscalers);
    this.#pods = ctx.informer(pods);
  }

  start(): void {
    this.#autoscalers.onAdd((each) => this.#lookLater(keyOf(each)));
    this.#autoscalers.onUpdate((_, each) => this.#lookLater(keyOf(each)));
    this.#ctx.reconcile(this.#queue, WORKERS, (key) => this.#reconcile(key));
  }

  /** Queues the HPA's next sync. Each HPA is synced once per period, regardless
   *  of changes. */
  #lookLater(key: Key): void {
    this.#queue.addAfter(key, this.#time('sync-period'), { idle: true });
  }

  #time(flag: string): Millis {
    return durationOf(this.#ctx.flags, FLAG + flag);
  }

  *#reconcile(key: Key): Process {
    const autoscaler = this.#autoscalers.get(key);
    if (autoscaler === undefined) {
      this.#histories.delete(key);
      this.#selectors.delete(key);
      return;
    }
    yield* this.#pods.synced;
    const date = this.#ctx.clock.date();
    const draft = new StatusDraft(autoscaler.status, date);
    yield* this.#sync(key, autoscaler, draft);
    this.#lookLater(key);
  }

  *#sync(
    key: Key,
    autoscaler: HorizontalPodAutoscaler,
    draft: StatusDraft,
  ): Process {
    const { client, clock } = this.#ctx;
    const { metadata: { namespace }, spec: { scaleTargetRef } } = autoscaler;
    const found = yield* readScale(client, namespace, scaleTargetRef);
    if (typeof found === 'string') {
      this.#warn(autoscaler, 'FailedGetScale', found);
      draft.condition('AbleToScale', false, {
        reason: 'FailedGetScale',
        message: 'the HPA controller was unable to get the target\'s current '
          + `scale: ${found}`,
      });
      return yield* this.#store(autoscaler, draft);
    }
    draft.condition('AbleToScale', true, {
      reason: 'SucceededGetScale',
      message: 'the HPA controller was able to get the target\'s current scale',
    });
    const current = found.scale.spec.replicas ?? 0;
    let history = this.#histories.get(key);
    if (history === undefined) {
      history = new ScaleHistory(clock.now(), current);
      this.#histories.set(key, history);
    }
    const sync = { autoscaler, draft, found, current, history };
    const decision = yield* this.#decide(key, sync);
    if (decision === undefined) return;
    const isScaled = decision.replicas !== current;
    if (isScaled && !(yield* this.#scale(sync, decision))) return;
    draft.numbers(current, decision.replicas, decision.metrics, isScaled);
    yield* this.#store(autoscaler, draft);
  }

  /** Decides the replica count. Returns undefined if it cannot be computed. */
  *#decide(key: Key, sync: Sync): Process<Decision | undefined> {
    const { autoscaler: { spec }, draft, current } = sync;
    const { minReplicas: min = 1, maxReplicas: max } = spec;
    if (current === 0) {
      draft.condition('ScalingActive', false, {
        reason: 'ScalingDisabled',
        message: 'scaling is disabled since the replica count of the target is '
          + 'zero',
      });
      return { replicas: 0, reason: '' };
    }
    const start = 'Current number of replicas';
    if (current > max) {
      return { replicas: max, reason: `${start} above Spec.MaxReplicas` };
    }
    if (current < min) {
      return { replicas: min, reason: `${start} below Spec.MinReplicas` };
    }
    const { selector = '' } = sync.found.scale.status;
    const chosen = this.#podsOf(key, sync, selector);
    if (typeof chosen === 'string') {
      yield* this.#giveUp(sync, undefined, chosen);
      return undefined;
    }
    return yield* this.#measure(sync, selector, chosen);
  }

  /** Returns the target's Pods, or an error message if the selector is missing
   *  or overlaps with another HPA's. */
  #podsOf(
    key: Key,
    { autoscaler, draft }: Sync,
    selector: string,
  ): readonly v1.Pod[] | string {
    const refuse = (why: string, reason: string, message = why): string => {
      this.#warn(autoscaler,
        selector === '' ? 'SelectorRequired' : reason, why);
      draft.condition('ScalingActive', false, { reason, message });
      return why;
    };
    if (selector === '') {
      return refuse('selector is required', 'InvalidSelector',
        'the HPA target\'s scale is missing a selector');
    }
    this.#selectors.set(key, selector);
    const { namespace } = autoscaler.metadata;
    const chosen = this.#pods.list({ namespace })
      .filter(({ metadata }) => matchesText(selector, metadata.labels));
    const rivals = this.#autoscalers.list({ namespace }).filter((other) => {
      const own = this.#selectors.get(keyOf(other));
      return own !== undefined && chosen.some(({ metadata }) =>
        matchesText(own, metadata.labels));
    });
    if (rivals.length <= 1) return chosen;
    const names = rivals.map(({ metadata: { name } }) =>
      `{${name} ${namespace}}`);
    return refuse(`pods by selector ${selector} are controlled by multiple `
      + `HPAs: [${names.join(' ')}]`, 'AmbiguousSelector');
  }

  *#measure(
    sync: Sync,
    selector: string,
    chosen: readonly v1.Pod[],
  ): Process<Decision | undefined> {
    const { client, clock, flags } = this.#ctx;
    const { autoscaler, draft, current, history } = sync;
    const { metrics = [], behavior, minReplicas, maxReplicas } =
      autoscaler.spec;
    const { statuses, failures, best } = yield* proposalsOf({
      client, autoscaler, selector, pods: chosen, replicas: current,
      now: parseTime(clock.microDate()),
      tolerance: numberOf(flags, `${FLAG}tolerance`),
      initializationMs: this.#time('cpu-initialization-period'),
      readinessDelayMs: this.#time('initial-readiness-delay'),
    });
    for (const { reason, message } of failures) {
      this.#warn(autoscaler, reason, message);
    }
    if (best === undefined) {
      const { reason, message, among } = failures[0]!;
      draft.condition('ScalingActive', false, {
        reason,
        message: `the HPA was unable to compute the replica count: ${message}`,
      });
      yield* this.#giveUp(sync, statuses, `invalid metrics (${failures.length
      } invalid out of ${metrics.length}), first error is: ${among}`);
      return undefined;
    }
    draft.condition('ScalingActive', true, {
      reason: 'ValidMetricFound',
      message: 'the HPA was able to successfully calculate a replica count '
        + `from ${best.name}`,
    });
    const { replicas, able, limited } = history.judge({
      now: clock.now(), current, desired: best.replicas, behavior,
      min: minReplicas ?? 1, max: maxReplicas,
      downWindowMs: this.#time('downscale-stabilization'),
    });
    draft.condition('AbleToScale', true, able);
    draft.condition('ScalingLimited', limited.isLimited, limited);
    const reason = best.replicas > current
      ? `${best.name} above target` : 'All metrics below target';
    return { replicas, reason, metrics: statuses };
  }

  /** Writes the status and a warning Event when no replica count could be
   *  computed. */
  *#giveUp(
    { autoscaler, draft, current }: Sync,
    metrics: Decision['metrics'],
    why: string,
  ): Process {
    draft.numbers(current, draft.status.desiredReplicas, metrics, false);
    yield* this.#store(autoscaler, draft);
    this.#warn(autoscaler, 'FailedComputeMetricsReplicas', why);
  }

  /** Updates the target's scale and returns whether that succeeded. */
  *#scale(
    { autoscaler, draft, found, current, history }: Sync,
    { replicas, reason, metrics }: Decision,
  ): Process<boolean> {
    const { client, clock } = this.#ctx;
    const said = `New size: ${replicas}; reason: ${reason}`;
    const problem = yield* writeScale(
      client, () => clock.sleep(CONFLICT_MS)[Symbol.iterator](), found,
      replicas,
    );
    if (problem !== undefined) {
      this.#warn(autoscaler, 'FailedRescale', `${said}; error: ${problem}`);
      draft.condition('AbleToScale', false, {
        reason: 'FailedUpdateScale',
        message: 'the HPA controller was unable to update the target scale: '
          + problem,
      });
      draft.numbers(current, draft.status.desiredReplicas, metrics, false);
      yield* this.#store(autoscaler, draft);
      return false;
    }
    draft.condition('AbleToScale', true, {
      reason: 'SucceededRescale',
      message: 'the HPA controller was able to update the target scale to '
        + String(replicas),
    });
    client.events.event(autoscaler, 'Normal', 'SuccessfulRescale', said);
    history.scaled(clock.now(), replicas - current, autoscaler.spec.behavior);
    return true;
  }

  *#store(
    autoscaler: HorizontalPodAutoscaler,
    { status }: StatusDraft,
  ): Process {
    if (isEqual(status, autoscaler.status)) return;
    const client = this.#ctx.client.resource(horizontalpodautoscalers);
    try {
      yield* client.updateStatus({ ...autoscaler, status });
    } catch (error) {
      if (!isApiError(error)) throw error;
      this.#warn(autoscaler, 'FailedUpdateStatus', error.message);
    }
  }

  #warn(about: HorizontalPodAutoscaler, reason: string, why: string): void {
    this.#ctx.client.events.event(about, 'Warning', reason, why);
  }
}
