// The Job controller: creates Pods until enough have succeeded, and counts each
// Pod exactly once.
// Upstream: pkg/controller/job/job_controller.go. The writes and Events match
// upstream's. In this simulator, Pods are watched only once a Job exists, and
// none are adopted.

import type { Call } from '../../../kernel/call.ts';
import { all } from '../../../kernel/call.ts';
import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { conditionOf, isPodReady, setCondition }
  from '../../../machinery/api/conditions.ts';
import { defined } from '../../../machinery/api/defined.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { isNotFound } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { jobs } from '../../../machinery/api/resource.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { Expectations } from '../expectations.ts';
import { OwnWrites } from '../cache-consistency.ts';
import { PodControl } from '../pod-control.ts';
import { PodsByOwner } from '../pods-by-owner.ts';
import { backoffAfter, waitAfter } from './backoff.ts';
import type { Backoff } from './backoff.ts';
import { indexesText } from './indexes.ts';
import {
  missingCount, missingIndexes, plainPod, podWithIndex, surplusOf, waitOfIndex,
} from './pods.ts';
import { counts, hasFailed, isIndexed, isTracked, tallyOf, TRACKING }
  from './pod-counts.ts';
import type { Tally } from './pod-counts.ts';
import { INTERIM, outcomeOf, verdictOn } from './outcome.ts';
import type { JobOutcome } from './outcome.ts';

const WORKERS = 5;
const BURST = 500;
/** Delay before a sync, so that many Pod changes are handled in one batch. */
const BATCH_MS: Millis = 1_000;
/** The `spec.managedBy` value of Jobs that this controller manages. */
const OURS = 'kubernetes.io/job-controller';

/** The Pods that one sync created and deleted. */
interface Change {
  readonly created: number;
  readonly deleted: readonly v1.Pod[];
}
const NO_CHANGE: Change = { created: 0, deleted: [] };

export const jobController: Component = (ctx) => {
  new JobController(ctx).start();
};

class JobController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #jobs: Informer<batchv1.Job>;
  readonly #expectations: Expectations;
  readonly #control: PodControl;
  readonly #writes = new OwnWrites();
  readonly #backoffs = new Map<Key, Backoff>();
  /** The Pod index, created when the first Job appears. */
  #pods: PodsByOwner | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('job');
    this.#jobs = ctx.informer(jobs);
    this.#expectations = new Expectations(ctx.clock);
    this.#control = new PodControl(ctx.client, this.#expectations);
  }

  start(): void {
    this.#jobs.onAdd((job) => {
      this.#pods ??= this.#watchPods();
      this.#queue.add(keyOf(job));
    });
    this.#jobs.onUpdate((before, job) => {
      const isSpec = before.metadata.generation !== job.metadata.generation;
      this.#queue.addAfter(keyOf(job), isSpec ? 0 : BATCH_MS);
    });
    this.#jobs.onDelete((job) => this.#queue.add(keyOf(job)));
    this.#ctx.reconcile(this.#queue, WORKERS, (key) => this.#reconcile(key));
  }

  #watchPods(): PodsByOwner {
    const soon = (job: Key): void => this.#queue.addAfter(job, BATCH_MS);
    return new PodsByOwner(this.#ctx, 'Job', {
      added: (job) => {
        this.#expectations.creationObserved(job);
        soon(job);
      },
      updated: (job, before, pod) => {
        if (isTerminating(pod) && !isTerminating(before)) {
          this.#expectations.deletionObserved(job, keyOf(pod));
        }
        soon(job);
      },
      deleted: (job, pod) => {
        this.#expectations.deletionObserved(job, keyOf(pod));
        soon(job);
      },
    });
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    yield* this.#pods!.synced();
    if (!this.#writes.areSeen(key)) return;
    const job = this.#jobs.get(key);
    if (job === undefined || outcomeOf(job) !== undefined) {
      // The Job is deleted or finished, so its Pods need no more tracking.
      this.#expectations.forget(key);
      this.#backoffs.delete(key);
      yield* this.#release(key, this.#pods!.underKey(key).filter(isTracked));
      return;
    }
    if ((job.spec.managedBy ?? OURS) !== OURS) return;
    const pods = this.#pods!.of(job);
    const tally = tallyOf(job, pods);
    const backoff = backoffAfter(
      this.#backoffs.get(key), tally.newlySucceeded, tally.newlyFailed,
    );
    if (backoff === undefined) this.#backoffs.delete(key);
    else this.#backoffs.set(key, backoff);
    const areMet = this.#expectations.areMet(key);
    // Decide the outcome only once the informer has seen all created Pods.
    const verdict = areMet
      ? verdictOn(job, pods, tally, this.#now) : undefined;
    const isScaled = areMet && !isTerminating(job);
    const change = isScaled ? yield* this.#scale(job, tally, verdict)
      : NO_CHANGE;
    yield* this.#settle(job, tally, change, verdict, isScaled);
    return this.#next(job, tally, verdict);
  }

  get #now(): Millis {
    return parseTime(this.#ctx.clock.date());
  }

  /** Returns when to sync the Job again even if nothing changes. */
  #next(
    job: batchv1.Job,
    tally: Tally,
    verdict: JobOutcome | undefined,
  ): ReconcileResult | undefined {
    const { spec, status } = job;
    if (verdict !== undefined || spec.suspend) return undefined;
    const waits = missingCount(job, tally) > 0 ? this.#waits(job, tally) : [];
    const { activeDeadlineSeconds: deadline } = spec;
    if (deadline !== undefined) {
      const since = status.startTime === undefined
        ? this.#now : parseTime(status.startTime);
      waits.push(since + deadline * 1_000 - this.#now);
    }
    const due = waits.filter((ms) => ms > 0);
    return due.length === 0 ? undefined : { requeueAfterMs: Math.min(...due) };
  }

  /** Returns the remaining backoff delays for replacing failed Pods. */
  #waits(job: batchv1.Job, tally: Tally): Millis[] {
    if (job.spec.backoffLimitPerIndex === undefined) {
      return [waitAfter(this.#backoffs.get(keyOf(job)), this.#now)];
    }
    return [...tally.retried.keys()].map((index) =>
      waitOfIndex(tally, index, this.#now));
  }

  // ---- Pods ----

  /** Creates or deletes Pods until the right number are active. */
  *#scale(
    job: batchv1.Job,
    tally: Tally,
    verdict: JobOutcome | undefined,
  ): Process<Change> {
    if (verdict !== undefined) {
      yield* this.#control.delete(job, tally.active);
      return { created: 0, deleted: tally.active };
    }
    const surplus = surplusOf(job, tally).slice(0, BURST);
    if (surplus.length > 0) {
      // Pods that the controller deletes must not count as failures.
      yield* this.#release(keyOf(job), surplus.filter(isTracked));
      yield* this.#control.delete(job, surplus);
      return { created: 0, deleted: surplus };
    }
    const missing = Math.min(missingCount(job, tally), BURST);
    return missing <= 0 ? NO_CHANGE
      : { created: yield* this.#create(job, tally, missing), deleted: [] };
  }

  /** Creates up to `missing` Pods and returns how many it created. */
  *#create(job: batchv1.Job, tally: Tally, missing: number): Process<number> {
    const hasOwnWaits = job.spec.backoffLimitPerIndex !== undefined;
    if (!hasOwnWaits && this.#waits(job, tally)[0]! > 0) return 0;
    const plain = plainPod(job);
    if (!isIndexed(job)) {
      yield* this.#control.create(job, missing, () => plain);
      return missing;
    }
    const indexes = missingIndexes(job, tally, missing).filter((index) =>
      !hasOwnWaits || waitOfIndex(tally, index, this.#now) === 0);
    yield* this.#control.create(job, indexes.length, (i) =>
      podWithIndex(job, plain, indexes[i]!, tally));
    return indexes.length;
  }

  /** Removes the tracking finalizer, so that the Pods can be deleted. */
  *#release(job: Key, pods: readonly v1.Pod[]): Process {
    const { client } = this.#ctx;
    yield* all(pods.map((pod) => {
      const { uid, finalizers = [] } = pod.metadata;
      const others = finalizers.filter((each) => each !== TRACKING);
      const metadata = { uid, finalizers: others.length > 0 ? others : null };
      return client.pods.patch(keyOf(pod), { merge: { metadata } })
        .then((written) => this.#writes.note(job, written, this.#pods!),
          (error: Error) => {
            if (!isNotFound(error)) throw error;
          }) as Call<void>;
    }));
  }

  // ---- the status ----

  // #region settle
  /** Counts finished Pods in three steps: records their UIDs in the Job's
   *  status, removes their finalizers, and then updates the counters. This
   *  order counts each Pod exactly once. */
  *#settle(
    job: batchv1.Job,
    tally: Tally,
    change: Change,
    verdict: JobOutcome | undefined,
    isScaled: boolean,
  ): Process {
    const ended = endedIn(job, tally, verdict);
    const failed = failedAmong(job, ended, verdict);
    const noted = yield* this.#write(job, {
      ...progress(job, tally, change, failed),
      ...isScaled && verdict === undefined ? this.#suspension(job)
        : this.#start(job),
      ...verdict !== undefined && {
        conditions: this.#withCondition(job, INTERIM[verdict.type], verdict),
      },
    });
    yield* this.#release(keyOf(job), ended);
    const isOver = verdict !== undefined && tally.terminating.length === 0
      && tally.active.length === 0;
    if (ended.length === 0 && !isOver) return;
    const status: batchv1.JobStatus = {
      ...noted.status,
      succeeded: tally.succeeded || undefined,
      failed: tally.failedBefore + failed.length || undefined,
      uncountedTerminatedPods: {},
    } as batchv1.JobStatus;
    if (!isOver) {
      yield* this.#write(noted, status);
      return;
    }
    yield* this.#write(noted, {
      ...status,
      conditions: this.#withCondition(noted, verdict.type, verdict),
      ...verdict.type === 'Complete'
        && { completionTime: this.#ctx.clock.date() },
    });
    const [type, reason, message] = verdict.type === 'Complete'
      ? ['Normal', 'Completed', 'Job completed'] as const
      : ['Warning', verdict.reason, verdict.message] as const;
    this.#ctx.client.events.event(job, type, reason, message);
  }
  // #endregion settle

  #start({ spec, status }: batchv1.Job): Partial<batchv1.JobStatus> {
    return spec.suspend ? {}
      : { startTime: status.startTime ?? this.#ctx.clock.date() };
  }

  /** Returns the status changes for suspending or resuming a Job. Resuming
   *  resets startTime, from which activeDeadlineSeconds is measured. */
  #suspension(job: batchv1.Job): Partial<batchv1.JobStatus> {
    const { suspend = false } = job.spec;
    const was = conditionOf(job, 'Suspended')?.status === 'True';
    const now = this.#ctx.clock.date();
    if (suspend === was) return this.#start(job);
    const [reason, message, event] = suspend
      ? ['JobSuspended', 'Job suspended', 'Suspended'] as const
      : ['JobResumed', 'Job resumed', 'Resumed'] as const;
    this.#ctx.client.events.event(job, 'Normal', event, message);
    const conditions = this.#withCondition(job, 'Suspended',
      { reason, message }, suspend);
    return {
      conditions, startTime: suspend ? undefined : now,
    } as Partial<batchv1.JobStatus>;
  }

  #withCondition(
    { status }: batchv1.Job,
    type: string,
    { reason, message }: Pick<JobOutcome, 'reason' | 'message'>,
    isTrue = true,
  ): readonly batchv1.JobCondition[] {
    const now = this.#ctx.clock.date();
    if (isTrue && status.conditions?.some((each) =>
      each.type === type && each.status === 'True')) return status.conditions;
    return setCondition(status.conditions, {
      type, status: isTrue ? 'True' : 'False', lastProbeTime: now,
      lastTransitionTime: now, reason, message,
    });
  }

  /** Writes the status if it changed, and returns the resulting Job. */
  *#write(job: batchv1.Job, status: batchv1.JobStatus): Process<batchv1.Job> {
    const next = defined(status) as batchv1.JobStatus;
    if (isEqual(next, job.status)) return job;
    const client = this.#ctx.client.resource(jobs);
    const written = yield* client.updateStatus({ ...job, status: next });
    this.#writes.note(keyOf(job), written, this.#jobs);
    return written;
  }
}

/** Returns the Pods that this sync should record as finished and remove the
 *  tracking finalizer from. Once the Job has an outcome or is being deleted,
 *  all tracked Pods are returned. */
function endedIn(
  job: batchv1.Job,
  { tracked, retried }: Tally,
  verdict: JobOutcome | undefined,
): readonly v1.Pod[] {
  if (verdict !== undefined || isTerminating(job)) return tracked;
  const kept = new Set(retried.values());
  return tracked.filter((pod) => pod.status.phase === 'Succeeded'
    || (hasFailed(job, pod) && !kept.has(pod)));
}

/** Returns the Pods in `ended` that count as failed. That includes Pods that
 *  were still running when the Job failed. */
function failedAmong(
  job: batchv1.Job,
  ended: readonly v1.Pod[],
  verdict: JobOutcome | undefined,
): readonly v1.Pod[] {
  return ended.filter((pod) => pod.status.phase !== 'Succeeded'
    && (verdict?.type === 'Failed' || hasFailed(job, pod))
    && counts(job, pod));
}

function progress(
  job: batchv1.Job,
  tally: Tally,
  { created, deleted }: Change,
  failed: readonly v1.Pod[],
): batchv1.JobStatus {
  const { active, terminating, failedIndexes } = tally;
  const uids = (pods: readonly v1.Pod[]): readonly string[] | undefined =>
    (pods.length > 0 ? pods.map(({ metadata }) => metadata.uid) : undefined);
  const gone = new Set(deleted);
  return {
    ...job.status,
    active: active.length + created - deleted.length || undefined,
    ready: active.filter((pod) => isPodReady(pod) && !gone.has(pod)).length,
    terminating: terminating.length + deleted.length,
    // These counts include Pods whose finalizer an earlier sync removed without
    // getting as far as counting them.
    succeeded: tally.succeeded
      - (isIndexed(job) ? 0 : tally.newlySucceeded.length) || undefined,
    failed: tally.failedBefore || undefined,
    ...isIndexed(job) && {
      completedIndexes: indexesText(tally.indexes) || undefined,
      failedIndexes: failedIndexes && indexesText(failedIndexes),
    },
    uncountedTerminatedPods: defined({
      succeeded: isIndexed(job) ? undefined : uids(tally.newlySucceeded),
      failed: uids(failed),
    }),
  } as batchv1.JobStatus;
}
