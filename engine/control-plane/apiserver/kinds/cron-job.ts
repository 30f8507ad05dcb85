// The CronJob kind: creates Jobs on a schedule.
// Upstream: pkg/registry/batch/cronjob, pkg/apis/batch/{v1,validation} and
// printCronJob.

import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { cronjobs } from '../../../machinery/api/resource.ts';
import { parseSchedule } from '../../../machinery/formats/cron.ts';
import { timeZoneNamed } from '../../../machinery/formats/time-zone.ts';
import {
  age, columns, NONE, templateCells, TEMPLATE_COLUMNS,
} from '../printing/index.ts';
import { notNegative, struct } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkJobSpec } from './job-validation.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

/** A Job's name is limited to 63 characters, and the controller appends up to
 *  11 to the CronJob's name. */
const NAME_MAX = 52;

export const cronJob = defineKind<batchv1.CronJob>({
  resource: cronjobs,
  structs: `
CronJob: metadata !ObjectMeta, spec !CronJobSpec, status !CronJobStatus
CronJobSpec: schedule !string, timeZone *string, startingDeadlineSeconds *int64,
  concurrencyPolicy ConcurrencyPolicy, suspend *bool,
  jobTemplate !JobTemplateSpec, successfulJobsHistoryLimit *int32,
  failedJobsHistoryLimit *int32
JobTemplateSpec: metadata !ObjectMeta, spec !JobSpec
CronJobStatus: active []ObjectReference, lastScheduleTime *time,
  lastSuccessfulTime *time
`,
  defaulting: {
    fields: {
      CronJobSpec: {
        concurrencyPolicy: 'Allow', suspend: false,
        successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1,
      },
    },
  },
  validation: { body: checkCronJob },
  printer: {
    columns: columns(
      'Name', 'Schedule', 'Timezone', 'Suspend', 'Active:integer',
      'Last Schedule', 'Age', ...TEMPLATE_COLUMNS,
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      spec.schedule,
      spec.timeZone ?? NONE,
      spec.suspend ? 'True' : 'False',
      status.active?.length ?? 0,
      status.lastScheduleTime === undefined
        ? NONE : age(status.lastScheduleTime, now),
      age(metadata.creationTimestamp, now),
      ...templateCells(spec.jobTemplate.spec),
    ],
  },
  subresources: ['status'],
  returnsDeleted: true,
  prepareForCreate: (object) => firstGeneration({ ...object, status: {} }),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

const checkNumbers = struct<batchv1.CronJobSpec>({
  startingDeadlineSeconds: notNegative,
  successfulJobsHistoryLimit: notNegative,
  failedJobsHistoryLimit: notNegative,
});

function checkCronJob({ metadata, spec }: batchv1.CronJob, root: Place): void {
  const at = root.at('spec');
  checkJobSpec(spec.jobTemplate.spec, at.at('jobTemplate').at('spec'));
  const { name = '' } = metadata;
  if (name.length > NAME_MAX) {
    root.at('metadata').at('name').invalid(name,
      `must be no more than ${NAME_MAX} characters`);
  }
  checkSchedule(spec.schedule, at.at('schedule'));
  checkNumbers(spec, at);
  if (spec.timeZone !== undefined) {
    checkTimeZone(spec.timeZone, at.at('timeZone'));
  }
  at.at('concurrencyPolicy')
    .oneOf(spec.concurrencyPolicy ?? '', ['Allow', 'Forbid', 'Replace']);
}

function checkSchedule(text: string, at: Place): void {
  if (text === '') {
    at.required();
    return;
  }
  const schedule = parseSchedule(text.replace(/^(CRON_)?TZ=\S* /, ''));
  if (typeof schedule === 'string') at.invalid(text, schedule);
  if (!text.includes('TZ')) return;
  at.invalid(text,
    'cannot use TZ or CRON_TZ in schedule, use timeZone field instead');
}

function checkTimeZone(name: string, at: Place): void {
  if (name === '') at.invalid(name, 'timeZone must be nil or non-empty string');
  else if (name.toLowerCase() === 'local') {
    at.invalid(name, 'timeZone must be an explicit time zone as defined in '
      + 'https://www.iana.org/time-zones');
  } else if (timeZoneNamed(name) === undefined) {
    at.invalid(name, `unknown time zone ${name}`);
  }
}
