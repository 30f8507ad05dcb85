// Checks the spec of a Job, and of the jobTemplate of a CronJob.
// Upstream: pkg/apis/batch/validation, and validationOptionsForJob of
// pkg/registry/batch/job/strategy.go. The messages match upstream's.

import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { conditionOf } from '../../../machinery/api/conditions.ts';
import { defined } from '../../../machinery/api/defined.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { immutable, notNegative, struct } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkTemplate } from '../validation/pod.ts';
import { checkFailurePolicy, checkSuccessPolicy }
  from './job-policy-validation.ts';

const MODES = ['NonIndexed', 'Indexed'];
const REPLACEMENTS = ['Failed', 'TerminatingOrFailed'];
/** Limit for parallelism and for maxFailedIndexes of an indexed Job. */
const INDEXED_MAX = 100_000;
/** Limit for parallelism and maxFailedIndexes of an indexed Job that has more
 *  than INDEXED_MAX completions and a backoffLimitPerIndex. */
const INDEXED_MAX_OF_MANY = 10_000;
const KEPT = [
  'podFailurePolicy', 'backoffLimitPerIndex', 'managedBy', 'successPolicy',
] as const;

const checkNumbers = struct<batchv1.JobSpec>({
  parallelism: notNegative,
  completions: notNegative,
  activeDeadlineSeconds: notNegative,
  backoffLimit: notNegative,
  ttlSecondsAfterFinished: notNegative,
  backoffLimitPerIndex: notNegative,
  maxFailedIndexes: notNegative,
});

export function checkJobSpec(spec: batchv1.JobSpec, at: Place): void {
  checkNumbers(spec, at);
  const { completionMode = 'NonIndexed', template } = spec;
  if (spec.maxFailedIndexes !== undefined
    && spec.backoffLimitPerIndex === undefined) {
    at.at('backoffLimitPerIndex')
      .required('when maxFailedIndexes is specified');
  }
  at.at('completionMode').oneOf(completionMode, MODES);
  if (completionMode === 'Indexed') checkIndexed(spec, at);
  else checkNotIndexed(spec, at);
  if (spec.podFailurePolicy !== undefined) {
    checkFailurePolicy(spec, at.at('podFailurePolicy'));
  }
  const { podReplacementPolicy } = spec;
  if (podReplacementPolicy !== undefined) {
    at.at('podReplacementPolicy').oneOf(podReplacementPolicy,
      spec.podFailurePolicy === undefined ? REPLACEMENTS : ['Failed']);
  }
  const place = at.at('template');
  checkTemplate(template, place);
  const { restartPolicy = '' } = template.spec;
  const policy = place.at('spec').at('restartPolicy');
  if (restartPolicy === 'Always') {
    policy.required('valid values: "OnFailure", "Never"');
  } else if (spec.podFailurePolicy !== undefined
    && restartPolicy === 'OnFailure') {
    policy.invalid(restartPolicy,
      'only "Never" is supported when podFailurePolicy is specified');
  } else policy.oneOf(restartPolicy, ['OnFailure', 'Never']);
}

function checkIndexed(spec: batchv1.JobSpec, at: Place): void {
  const {
    completions, parallelism = 0, maxFailedIndexes, backoffLimitPerIndex,
  } = spec;
  if (completions === undefined) {
    at.at('completions').required('when completion mode is Indexed');
  }
  const checkMost = (
    name: 'parallelism' | 'maxFailedIndexes', most: number, when = '',
  ): void => {
    const value = spec[name] ?? 0;
    if (value <= most) return;
    at.at(name).invalid(value, `must be less than or equal to ${most}${when}`);
  };
  checkMost('parallelism', INDEXED_MAX, ' when completion mode is Indexed');
  if (completions !== undefined && (maxFailedIndexes ?? 0) > completions) {
    at.at('maxFailedIndexes').invalid(maxFailedIndexes,
      'must be less than or equal to completions');
  }
  checkMost('maxFailedIndexes', INDEXED_MAX);
  if (backoffLimitPerIndex !== undefined && (completions ?? 0) > INDEXED_MAX) {
    if (maxFailedIndexes === undefined) {
      at.at('maxFailedIndexes')
        .required(`must be specified when completions is above ${INDEXED_MAX}`);
    }
    const when = ` when completions are above ${INDEXED_MAX} and used with `
      + 'backoff limit per index';
    if (parallelism > 0) checkMost('parallelism', INDEXED_MAX_OF_MANY, when);
    checkMost('maxFailedIndexes', INDEXED_MAX_OF_MANY, when);
  }
  if (spec.successPolicy !== undefined) {
    checkSuccessPolicy(spec, at.at('successPolicy'));
  }
}

function checkNotIndexed(spec: batchv1.JobSpec, at: Place): void {
  for (const name of [
    'backoffLimitPerIndex', 'maxFailedIndexes', 'successPolicy',
  ] as const) {
    if (spec[name] === undefined) continue;
    at.at(name).invalid(spec[name], 'requires indexed completion mode');
  }
}

export function checkKept(
  { spec }: batchv1.Job,
  job: batchv1.Job,
  root: Place,
): void {
  const { spec: old } = job;
  const at = root.at('spec');
  checkCompletions(spec, old, at.at('completions'));
  immutable(spec.selector, old.selector, at.at('selector'));
  const place = at.at('template');
  if (mayChangePods(job)) {
    immutable(spec.template.spec,
      withFreeFields(old.template.spec, spec.template.spec), place.at('spec'));
  } else immutable(spec.template, old.template, place);
  immutable(spec.completionMode, old.completionMode, at.at('completionMode'));
  for (const name of KEPT) immutable(spec[name], old[name], at.at(name));
}

/** Whether the Job is suspended and has no active Pods. Only then may the
 *  scheduling constraints and resources in its template change. */
function mayChangePods({ spec, status }: batchv1.Job): boolean {
  const isAtRest = status.startTime === undefined
    || conditionOf({ status }, 'Suspended')?.status === 'True';
  return spec.suspend === true && isAtRest && (status.active ?? 0) === 0;
}

/** Returns the old Pod spec with its mutable fields replaced by the new
 *  values. */
function withFreeFields(old: v1.PodSpec, next: v1.PodSpec): v1.PodSpec {
  const { nodeSelector, tolerations, schedulingGates } = next;
  const { nodeAffinity } = next.affinity ?? {};
  const affinity = defined({ ...old.affinity, nodeAffinity });
  const resized = (
    containers: readonly v1.Container[] = [],
    others: readonly v1.Container[] = [],
  ): readonly v1.Container[] => containers.map((container, i) => {
    const { name, resources } = others[i] ?? {};
    return name !== container.name ? container
      : defined({ ...container, resources }) as v1.Container;
  });
  return defined({
    ...old, nodeSelector, tolerations, schedulingGates,
    affinity: next.affinity === undefined && Object.keys(affinity).length === 0
      ? undefined : affinity,
    containers: resized(old.containers, next.containers),
    initContainers: old.initContainers
      && resized(old.initContainers, next.initContainers),
  }) as v1.PodSpec;
}

/** Allows `completions` to change only in an indexed Job, and only together
 *  with `parallelism`. */
function checkCompletions(
  { completions, completionMode, parallelism }: batchv1.JobSpec,
  old: batchv1.JobSpec,
  at: Place,
): void {
  if (completionMode !== 'Indexed') {
    immutable(completions, old.completions, at);
  } else if (completions !== undefined && completions !== old.completions
    && completions !== parallelism) {
    at.invalid(completions,
      'can only be modified in tandem with spec.parallelism');
  }
}
