// `kubectl describe` output for Jobs and CronJobs.
// Upstream: pkg/describe. The lines and their order match kubectl's.

import type * as batchv1 from '../../machinery/api/batchv1.ts';
import { humanDuration } from '../../machinery/api/duration.ts';
import { selectorText } from '../../machinery/api/selectors.ts';
import { parseTime } from '../../machinery/api/time.ts';
import type { Describer } from './describer.ts';
import {
  longTime, NONE, UNSET, writeController, writeLabels, writeName, yesNo,
} from './format-values.ts';
import { writeTemplate } from './pods.ts';
import type { TabWriter } from './tab-writer.ts';

const INDEXES_LENGTH = 50;

export const job: Describer<batchv1.Job> = {
  write(sheet, object) {
    const { spec, status = {} } = object;
    writeName(sheet, object);
    sheet.field('Selector', selectorText(spec.selector));
    writeLabels(sheet, object);
    writeController(sheet, object);
    writeKnown(sheet, [['Parallelism', spec.parallelism]]);
    sheet.field('Completions', spec.completions ?? UNSET);
    writeKnown(sheet, [
      ['Completion Mode', spec.completionMode], ['Suspend', spec.suspend],
      ['Backoff Limit', spec.backoffLimit],
      ['TTL Seconds After Finished', spec.ttlSecondsAfterFinished],
    ]);
    writeTimes(sheet, status);
    const { activeDeadlineSeconds: deadline } = spec;
    if (deadline !== undefined) {
      sheet.field('Active Deadline Seconds', `${deadline}s`);
    }
    const { active = 0, ready, succeeded = 0, failed = 0 } = status;
    sheet.field('Pods Statuses', `${active} Active${
      ready === undefined ? '' : ` (${ready} Ready)`} / ${succeeded} Succeeded`
      + ` / ${failed} Failed`);
    if (spec.completionMode === 'Indexed') {
      sheet.field('Completed Indexes', indexesText(status.completedIndexes));
    }
    writeTemplate(sheet, spec.template);
  },
};

function writeKnown(
  sheet: TabWriter,
  fields: readonly (readonly [string, unknown])[],
): void {
  for (const [name, value] of fields) {
    if (value !== undefined) sheet.field(name, value);
  }
}

function writeTimes(
  sheet: TabWriter,
  { startTime: start, completionTime: end }: batchv1.JobStatus,
): void {
  if (start !== undefined) sheet.field('Start Time', longTime(start));
  if (end !== undefined) sheet.field('Completed At', longTime(end));
  if (start === undefined || end === undefined) return;
  sheet.field('Duration', humanDuration(parseTime(end) - parseTime(start)));
}

/** Truncates an index list at the first comma after INDEXES_LENGTH
 *  characters. */
function indexesText(indexes = ''): string {
  const comma = indexes.indexOf(',', INDEXES_LENGTH);
  return comma < 0 ? indexes || NONE : `${indexes.slice(0, comma + 1)}...`;
}

export const cronJob: Describer<batchv1.CronJob> = {
  write(sheet, object) {
    const { spec, status = {} } = object;
    const { startingDeadlineSeconds: starting } = spec;
    writeName(sheet, object);
    writeLabels(sheet, object);
    sheet.field('Schedule', spec.schedule);
    sheet.field('Concurrency Policy', spec.concurrencyPolicy ?? '');
    sheet.field('Suspend', yesNo(spec.suspend));
    sheet.field('Time Zone', spec.timeZone ?? UNSET);
    sheet.field('Successful Job History Limit',
      spec.successfulJobsHistoryLimit ?? UNSET);
    sheet.field('Failed Job History Limit',
      spec.failedJobsHistoryLimit ?? UNSET);
    sheet.field('Starting Deadline Seconds',
      starting === undefined ? UNSET : `${starting}s`);
    const {
      selector, parallelism, completions, activeDeadlineSeconds, template,
    } = spec.jobTemplate.spec;
    sheet.field('Selector',
      selector === undefined ? UNSET : selectorText(selector));
    sheet.field('Parallelism', parallelism ?? UNSET);
    sheet.field('Completions', completions ?? UNSET);
    if (activeDeadlineSeconds !== undefined) {
      sheet.field('Active Deadline Seconds', `${activeDeadlineSeconds}s`);
    }
    writeTemplate(sheet, template);
    const { lastScheduleTime: last, active = [] } = status;
    sheet.field('Last Schedule Time',
      last === undefined ? UNSET : longTime(last));
    sheet.field('Active Jobs',
      active.map(({ name }) => name).join(', ') || NONE);
  },
};
