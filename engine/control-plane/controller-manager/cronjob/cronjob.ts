// The CronJob controller: creates Jobs on schedule and deletes old ones.
// Upstream: pkg/controller/cronjob/cronjob_controllerv2.go. The writes and
// Events match upstream's.

import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { defined } from '../../../machinery/api/defined.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { isAlreadyExists, isNotFound }
  from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import type { ObjectReference }
  from '../../../machinery/api/object-reference.ts';
import { controllerOf, ownerReferenceTo }
  from '../../../machinery/api/owners.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { cronjobs, jobs } from '../../../machinery/api/resource.ts';
import { formatTime, parseTime } from '../../../machinery/api/time.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import { parseSchedule } from '../../../machinery/formats/cron.ts';
import { referenceTo } from '../../../machinery/events/event-reference.ts';
import { formatLocalTime, timeZoneNamed, UTC }
  from '../../../machinery/formats/time-zone.ts';
import { outcomeOf } from '../job/outcome.ts';
import { missedTimes, untilNext } from './missed-schedules.ts';
import type { Timetable } from './missed-schedules.ts';

const SCHEDULED = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
const MINUTE_MS: Millis = 60_000;

export const cronJobController: Component = (ctx) => {
  const controller = new CronJobController(ctx);
  controller.start();
};

class CronJobController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #cronJobs;
  readonly #jobs;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('cronjob');
    this.#cronJobs = ctx.informer(cronjobs);
    this.#jobs = ctx.informer(jobs);
  }

  start(): void {
    this.#cronJobs.onAdd((each) => this.#queue.add(keyOf(each)));
    this.#cronJobs.onUpdate((before, each) =>
      this.#queue.addAfter(keyOf(each), this.#pauseAfter(before, each)));
    const wake = (job: batchv1.Job): void => {
      const owner = controllerOf(job);
      if (owner?.kind !== 'CronJob') return;
      this.#queue.add(`${job.metadata.namespace}/${owner.name}`);
    };
    this.#jobs.onAdd(wake);
    this.#jobs.onUpdate((_, job) => wake(job));
    this.#jobs.onDelete(wake);
    this.#ctx.reconcile(this.#queue, 5, (key) => this.#reconcile(key));
  }

  get #now(): Millis {
    return parseTime(this.#ctx.clock.date());
  }

  /** Returns how long to delay the sync after a CronJob is updated. If the
   *  schedule changed, the sync waits for the next scheduled time, so that past
   *  times in the new schedule do not count as missed. */
  #pauseAfter(before: batchv1.CronJob, after: batchv1.CronJob): Millis {
    const isSame = before.spec.schedule === after.spec.schedule
      && before.spec.timeZone === after.spec.timeZone;
    const timetable = isSame ? undefined : timetableOf(after);
    return timetable === undefined
      ? 0 : Math.max(0, untilNext(after, timetable, this.#now) ?? 0);
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    const cronJob = this.#cronJobs.get(key);
    if (cronJob === undefined) return;
    const { namespace } = cronJob.metadata;
    const own = this.#jobs.list({ namespace: namespace ?? '' }).filter((job) =>
      controllerOf(job)?.uid === cronJob.metadata.uid);
    const old = yield* this.#forgetOld(cronJob, own);
    const seen = yield* this.#lookAtJobs(cronJob, own, old);
    const timetable = timetableOf(cronJob);
    const isResting = isTerminating(cronJob) || cronJob.spec.suspend === true;
    if (isResting || timetable === undefined) {
      yield* this.#write(cronJob, seen);
      return;
    }
    const due = this.#dueTime(cronJob, timetable);
    const status = due === undefined
      ? seen : yield* this.#begin(cronJob, seen, due);
    yield* this.#write(cronJob, status);
    const wait = untilNext({ ...cronJob, status }, timetable, this.#now);
    return wait === undefined ? undefined : { requeueAfterMs: wait };
  }

  #tell(
    cronJob: batchv1.CronJob,
    reason: string,
    message: string,
    type: 'Normal' | 'Warning' = 'Normal',
  ): void {
    this.#ctx.client.events.event(cronJob, type, reason, message);
  }

  /** Updates status.active and lastSuccessfulTime, and records an Event for
   *  each Job that finished or disappeared. The Jobs in `old` get no Event
   *  here, because they already got one when they were deleted. */
  *#lookAtJobs(
    cronJob: batchv1.CronJob,
    own: readonly batchv1.Job[],
    old: readonly batchv1.Job[],
  ): Process<batchv1.CronJobStatus> {
    const isOf = ({ uid }: { readonly uid?: string }) => (job: batchv1.Job) =>
      job.metadata.uid === uid;
    const active = (cronJob.status.active ?? []).filter((each) =>
      !old.some(isOf(each)));
    let { lastSuccessfulTime: latest } = cronJob.status;
    for (const job of own) {
      const { metadata: { name, uid }, status: { completionTime } } = job;
      const outcome = outcomeOf(job);
      const isKnown = active.some((each) => each.uid === uid);
      if (outcome === undefined) {
        if (!isKnown) yield* this.#meet(cronJob, job);
        continue;
      }
      if (isKnown) {
        this.#tell(cronJob, 'SawCompletedJob',
          `Saw completed job: ${name}, condition: ${outcome}`);
      }
      if (outcome === 'Complete' && (latest ?? '') < (completionTime ?? '')) {
        latest = completionTime;
      }
    }
    const left = [];
    for (const each of active) {
      const job = own.find(isOf(each));
      if (job === undefined ? yield* this.#isThere(cronJob, each)
        : outcomeOf(job) === undefined) left.push(each);
    }
    return {
      ...cronJob.status, active: left, lastSuccessfulTime: latest,
    } as batchv1.CronJobStatus;
  }

  /** Warns about a Job that this controller did not create, such as one from
   *  `kubectl create job --from`. Checks the CronJob's live status first,
   *  because the cache may be stale. */
  *#meet(cronJob: batchv1.CronJob, job: batchv1.Job): Process {
    const client = this.#ctx.client.resource(cronjobs);
    const { status } = yield* client.get(keyOf(cronJob));
    const { name, uid } = job.metadata;
    if (status.active?.some((each) => each.uid === uid)) return;
    this.#tell(cronJob, 'UnexpectedJob', 'Saw a job that the controller did '
      + `not create or forgot: ${name}`, 'Warning');
  }

  /** Asks the API server whether a Job exists, because it may be too new for
   *  the informer's cache. */
  *#isThere(
    cronJob: batchv1.CronJob,
    { namespace, name = '' }: ObjectReference,
  ): Process<boolean> {
    try {
      yield* this.#ctx.client.resource(jobs).get(`${namespace}/${name}`);
      return true;
    } catch (error) {
      if (!isNotFound(error)) throw error;
      this.#tell(cronJob, 'MissingJob', `Active job went missing: ${name}`);
      return false;
    }
  }

  /** Deletes the finished Jobs that exceed the history limits, and returns
   *  them. */
  *#forgetOld(
    cronJob: batchv1.CronJob,
    own: readonly batchv1.Job[],
  ): Process<readonly batchv1.Job[]> {
    const forgotten: batchv1.Job[] = [];
    const {
      successfulJobsHistoryLimit: good = 3, failedJobsHistoryLimit: bad = 1,
    } = cronJob.spec;
    for (const [condition, limit] of [['Complete', good], ['Failed', bad]]) {
      const ended = own.filter((job) => outcomeOf(job) === condition)
        .sort((a, b) => (startOf(a) < startOf(b) ? -1 : 1));
      const old = ended.slice(0, Math.max(0, ended.length - Number(limit)));
      for (const job of old) yield* this.#deleteJob(cronJob, job);
      forgotten.push(...old);
    }
    return forgotten;
  }

  *#deleteJob(cronJob: batchv1.CronJob, job: batchv1.Job): Process {
    if (isTerminating(job)) return;
    yield* this.#ctx.client.resource(jobs).delete(keyOf(job), {
      propagationPolicy: 'Background',
    });
    this.#tell(cronJob, 'SuccessfulDelete', `Deleted job ${job.metadata.name}`);
  }

  /** Returns the most recent scheduled time that has passed without a Job. */
  #dueTime(
    cronJob: batchv1.CronJob,
    timetable: Timetable,
  ): Millis | undefined {
    const { startingDeadlineSeconds: deadline = Infinity } = cronJob.spec;
    const { latest, isMany } = missedTimes(
      cronJob, timetable, this.#now, this.#now - deadline * 1_000,
    );
    if (latest !== undefined && isMany) {
      this.#tell(cronJob, 'TooManyMissedTimes', 'too many missed start times. '
        + 'Set or decrease .spec.startingDeadlineSeconds or check clock skew',
      'Warning');
    }
    return latest;
  }

  *#begin(
    cronJob: batchv1.CronJob,
    status: batchv1.CronJobStatus,
    due: Millis,
  ): Process<batchv1.CronJobStatus> {
    const { active = [] } = status;
    const { concurrencyPolicy } = cronJob.spec;
    if (concurrencyPolicy === 'Forbid' && active.length > 0) {
      this.#tell(cronJob, 'JobAlreadyActive', 'Not starting job because prior '
        + 'execution is running and concurrency policy is Forbid');
      return status;
    }
    const isReplaced = concurrencyPolicy === 'Replace';
    for (const { namespace, name } of isReplaced ? active : []) {
      const old = this.#jobs.get(`${namespace}/${name}`);
      if (old !== undefined) yield* this.#deleteJob(cronJob, old);
    }
    const client = this.#ctx.client.resource(jobs);
    try {
      const job = yield* client.create(jobOf(cronJob, due));
      this.#tell(cronJob, 'SuccessfulCreate',
        `Created job ${job.metadata.name}`);
      return {
        ...status,
        active: [...isReplaced ? [] : active, referenceTo(job)],
        lastScheduleTime: formatTime(due),
      };
    } catch (error) {
      // An earlier sync created the Job but failed to update the status.
      if (!isAlreadyExists(error)) throw error;
      return { ...status, lastScheduleTime: formatTime(due) };
    }
  }

  *#write(cronJob: batchv1.CronJob, next: batchv1.CronJobStatus): Process {
    const { active = [] } = next;
    const status = defined({
      ...next, active: active.length > 0 ? active : undefined,
    }) as batchv1.CronJobStatus;
    if (isEqual(status, cronJob.status)) return;
    const client = this.#ctx.client.resource(cronjobs);
    yield* client.updateStatus({ ...cronJob, status });
  }
}

/** Parses a CronJob's schedule and time zone. Returns undefined if either is
 *  invalid. */
function timetableOf({ spec }: batchv1.CronJob): Timetable | undefined {
  const schedule = parseSchedule(spec.schedule);
  const zone = spec.timeZone === undefined ? UTC : timeZoneNamed(spec.timeZone);
  return typeof schedule === 'string' || zone === undefined
    ? undefined : { schedule, zone };
}

function startOf({ metadata, status }: batchv1.Job): string {
  return `${status.startTime ?? ''} ${metadata.name}`;
}

/** Builds the Job for a scheduled time. The Job's name includes the scheduled
 *  minute, so the API server rejects a second Job for the same time. */
function jobOf(cronJob: batchv1.CronJob, due: Millis) {
  const { metadata: { name, namespace }, spec } = cronJob;
  const { jobTemplate, timeZone = 'UTC' } = spec;
  const { labels, annotations } = jobTemplate.metadata;
  return {
    apiVersion: 'batch/v1', kind: 'Job',
    metadata: {
      name: `${name}-${Math.floor(due / MINUTE_MS)}`, namespace: namespace!,
      ...labels !== undefined && { labels },
      annotations: {
        ...annotations,
        [SCHEDULED]: formatLocalTime(timeZoneNamed(timeZone) ?? UTC, due),
      },
      ownerReferences: [ownerReferenceTo(cronJob)],
    },
    spec: jobTemplate.spec,
  };
}
