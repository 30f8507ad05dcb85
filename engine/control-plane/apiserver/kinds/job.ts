// The Job kind: runs Pods to successful completion.
// Upstream: pkg/registry/batch/job, pkg/apis/batch/{v1,validation} and
// printJob.

import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { conditionOf } from '../../../machinery/api/conditions.ts';
import { humanDuration } from '../../../machinery/api/duration.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { jobs } from '../../../machinery/api/resource.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import { change, fill } from '../defaulting/index.ts';
import {
  age, columns, templateCells, TEMPLATE_COLUMNS,
} from '../printing/index.ts';
import { checkJobSpec, checkKept } from './job-validation.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

const PREFIX = 'batch.kubernetes.io/';
/** The default backoffLimit when backoffLimitPerIndex is set, which is
 *  effectively unlimited. */
const NO_LIMIT = 2_147_483_647;
/** Condition types in order of precedence. The Status column shows the first
 *  that is True. */
const PHASES = [
  'Complete', 'Failed', 'Suspended', 'FailureTarget', 'SuccessCriteriaMet',
];

export const job = defineKind<batchv1.Job>({
  resource: jobs,
  structs: `
Job: metadata !ObjectMeta, spec !JobSpec, status !JobStatus
JobSpec: parallelism *int32, completions *int32, activeDeadlineSeconds *int64,
  podFailurePolicy *PodFailurePolicy, successPolicy *SuccessPolicy,
  backoffLimit *int32, backoffLimitPerIndex *int32, maxFailedIndexes *int32,
  selector *LabelSelector, manualSelector *bool, template !PodTemplateSpec,
  ttlSecondsAfterFinished *int32, completionMode *CompletionMode, suspend *bool,
  podReplacementPolicy *PodReplacementPolicy, managedBy *string
PodFailurePolicy: rules ![]PodFailurePolicyRule
PodFailurePolicyRule: action !PodFailurePolicyAction,
  onExitCodes *PodFailurePolicyOnExitCodesRequirement,
  onPodConditions []PodFailurePolicyOnPodConditionsPattern
PodFailurePolicyOnExitCodesRequirement: containerName *string,
  operator !PodFailurePolicyOnExitCodesOperator, values ![]int32
PodFailurePolicyOnPodConditionsPattern: type !PodConditionType,
  status !ConditionStatus
SuccessPolicy: rules ![]SuccessPolicyRule
SuccessPolicyRule: succeededIndexes *string, succeededCount *int32
JobStatus: conditions []JobCondition@type, startTime *time,
  completionTime *time, active int32, succeeded int32, failed int32,
  terminating *int32, completedIndexes string, failedIndexes *string,
  uncountedTerminatedPods *UncountedTerminatedPods, ready *int32
JobCondition: type !JobConditionType, status !ConditionStatus,
  lastProbeTime time, lastTransitionTime time, reason string, message string
UncountedTerminatedPods: succeeded []string, failed []string
`,
  defaulting: {
    finishes: {
      Job: withDefaults,
      PodFailurePolicyOnPodConditionsPattern: withStatus,
    },
  },
  validation: {
    body: ({ spec }, root) => checkJobSpec(spec, root.at('spec')),
    update: checkKept,
  },
  printer: {
    columns: columns(
      'Name', 'Status', 'Completions', 'Duration', 'Age', ...TEMPLATE_COLUMNS,
    ),
    cells: (object, now) => [
      object.metadata.name,
      phaseOf(object),
      completionsOf(object),
      durationOf(object, now),
      age(object.metadata.creationTimestamp, now),
      ...templateCells(object.spec),
    ],
  },
  subresources: ['status'],
  orphansByDefault: 'child pods are preserved by default when jobs are '
    + 'deleted; set propagationPolicy=Background to remove them or set '
    + 'propagationPolicy=Orphan to suppress this warning',
  returnsDeleted: true,
  prepareForCreate: (object) =>
    firstGeneration(withSelector({ ...object, status: {} })),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

/** Applies the Job defaults. A CronJob's jobTemplate does not get them until a
 *  Job is created from it. */
function withDefaults(filled: batchv1.Job): batchv1.Job {
  const { spec } = filled;
  const isPlain = spec.completions === undefined
    && spec.parallelism === undefined;
  return change('Job', filled, {
    spec: fill('JobSpec', spec, {
      parallelism: 1, ...isPlain && { completions: 1 },
      backoffLimit: spec.backoffLimitPerIndex === undefined ? 6 : NO_LIMIT,
      manualSelector: false, completionMode: 'NonIndexed',
      suspend: false,
      podReplacementPolicy: spec.podFailurePolicy === undefined
        ? 'TerminatingOrFailed' : 'Failed',
    }),
  });
}

function withStatus(
  filled: batchv1.PodFailurePolicyOnPodConditionsPattern,
): batchv1.PodFailurePolicyOnPodConditionsPattern {
  return filled.status ? filled
    : change('PodFailurePolicyOnPodConditionsPattern', filled,
      { status: 'True' });
}

/** Generates the Job's selector and Pod labels from its UID, so that the
 *  selector matches no other Job's Pods. */
function withSelector(object: batchv1.Job): batchv1.Job {
  const { metadata, spec } = object;
  if (spec.manualSelector) return object;
  const { name, uid } = metadata;
  const { template } = spec;
  const labels = {
    ...template.metadata.labels,
    [`${PREFIX}controller-uid`]: uid, [`${PREFIX}job-name`]: name,
    'controller-uid': uid, 'job-name': name,
  };
  const sorted = Object.fromEntries(Object.entries(labels).sort());
  const matchLabels = {
    ...spec.selector?.matchLabels, [`${PREFIX}controller-uid`]: uid,
  };
  return {
    ...object,
    metadata: { ...metadata, labels: metadata.labels ?? sorted },
    spec: change('JobSpec', spec, {
      selector: { ...spec.selector, matchLabels },
      template: {
        ...template, metadata: { ...template.metadata, labels: sorted },
      },
    }),
  };
}

function phaseOf(object: batchv1.Job): string {
  const is = (type: string): boolean =>
    conditionOf(object, type)?.status === 'True';
  const [isOver] = PHASES.slice(0, 2).filter(is);
  if (isOver !== undefined) return isOver;
  return isTerminating(object) ? 'Terminating' : PHASES.find(is) ?? 'Running';
}

function completionsOf(
  { spec: { completions, parallelism = 0 }, status }: batchv1.Job,
): string {
  const { succeeded = 0 } = status;
  if (completions !== undefined) return `${succeeded}/${completions}`;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}`
    : `${succeeded}/1`;
}

function durationOf({ status }: batchv1.Job, now: number): string {
  const { startTime, completionTime } = status;
  if (startTime === undefined) return '';
  const end = completionTime === undefined ? now : parseTime(completionTime);
  return humanDuration(end - parseTime(startTime));
}
