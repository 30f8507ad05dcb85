// CronJobs.
// Upstream: api/batch/v1/types.go. Same fields, spelling and order.

import type { JobSpec } from './job.ts';
import { defineResource } from './kind.ts';
import type { NamespacedObject, TemplateMeta, Time } from './meta.ts';
import type { ObjectReference } from './object-reference.ts';
import { TEMPLATE_SPEC } from './workload-traits.ts';

export interface CronJob extends NamespacedObject {
  readonly spec: CronJobSpec;
  readonly status: CronJobStatus;
}

export interface CronJobSpec {
  readonly schedule: string;
  readonly timeZone?: string;
  readonly startingDeadlineSeconds?: number;
  readonly concurrencyPolicy?: string;
  readonly suspend?: boolean;
  readonly jobTemplate: JobTemplateSpec;
  readonly successfulJobsHistoryLimit?: number;
  readonly failedJobsHistoryLimit?: number;
}

export interface JobTemplateSpec {
  readonly metadata: TemplateMeta;
  readonly spec: JobSpec;
}

export interface CronJobStatus {
  readonly active?: readonly ObjectReference[];
  readonly lastScheduleTime?: Time;
  readonly lastSuccessfulTime?: Time;
}

export const cronjobs = defineResource<CronJob>(
  'batch/v1', 'CronJob', {
    shortNames: ['cj'],
    categories: ['all'],
    podSpec: ['spec', 'jobTemplate', ...TEMPLATE_SPEC],
    progress: ({ status }) => `${status.active?.length ?? 0} running`,
    // Its Jobs say how far they are.
    workload: { isMet: () => true },
  },
);
