// Checks a Job's podFailurePolicy and successPolicy.
// Upstream: pkg/apis/batch/validation. The messages match upstream's.

import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { qualifiedName } from '../../../machinery/api/names.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { isRepeated, notNegative } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';

const RULES_MAX = 20;
const PATTERNS_MAX = 20;
const EXIT_CODES_MAX = 255;
const INDEXES_LENGTH_MAX = 65_536;
const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore'];
const OPERATORS = ['In', 'NotIn'];
const STATUSES = ['False', 'True', 'Unknown'];

export function checkFailurePolicy(spec: batchv1.JobSpec, at: Place): void {
  const { rules = [] } = spec.podFailurePolicy!;
  const place = at.at('rules');
  if (rules.length > RULES_MAX) place.tooMany(rules.length, RULES_MAX);
  const { containers = [], initContainers = [] }: Partial<v1.PodSpec>
    = spec.template?.spec ?? {};
  const names = new Set([...containers, ...initContainers].map(({ name }) =>
    name));
  place.each(rules, (rule, item) => {
    checkAction(rule.action, spec, item.at('action'));
    const { onExitCodes, onPodConditions = [] } = rule;
    const hasConditions = onPodConditions.length > 0;
    if (onExitCodes !== undefined) {
      checkExitCodes(onExitCodes, names, item.at('onExitCodes'));
    }
    if (hasConditions) {
      checkConditions(onPodConditions, item.at('onPodConditions'));
    }
    if ((onExitCodes !== undefined) !== hasConditions) return;
    item.wrong(hasConditions
      ? 'specifying both OnExitCodes and OnPodConditions is not supported'
      : 'specifying one of OnExitCodes and OnPodConditions is required');
  });
}

function checkAction(action: string, spec: batchv1.JobSpec, at: Place): void {
  checkOneOf(action, ACTIONS, at);
  if (action === 'FailIndex' && spec.backoffLimitPerIndex === undefined) {
    at.invalid(action, 'requires the backoffLimitPerIndex to be set');
  }
}

function checkOneOf(value = '', list: readonly string[], at: Place): void {
  if (value !== '') at.oneOf(value, list);
  else {
    at.required(`valid values: [${
      list.map((each) => JSON.stringify(each)).join(' ')}]`);
  }
}

function checkExitCodes(
  {
    operator, containerName, values = [],
  }: batchv1.PodFailurePolicyOnExitCodesRequirement,
  containers: ReadonlySet<string>,
  at: Place,
): void {
  checkOneOf(operator, OPERATORS, at.at('operator'));
  if (containerName !== undefined && !containers.has(containerName)) {
    at.at('containerName').invalid(containerName, 'must be one of the '
      + 'container or initContainer names in the pod template');
  }
  const place = at.at('values');
  if (values.length === 0) {
    place.invalid(values, 'at least one value is required');
  } else if (values.length > EXIT_CODES_MAX) {
    place.tooMany(values.length, EXIT_CODES_MAX);
  }
  const seen = new Set<string>();
  place.each(values, (value, item) => {
    if (operator === 'In' && value === 0) {
      item.invalid(value, 'must not be 0 for the In operator');
    }
    if (isRepeated(String(value), seen)) item.duplicate(value);
  });
  if (values.some((value, i) => i > 0 && values[i - 1]! > value)) {
    place.invalid(values, 'must be ordered');
  }
}

function checkConditions(
  patterns: readonly batchv1.PodFailurePolicyOnPodConditionsPattern[],
  at: Place,
): void {
  if (patterns.length > PATTERNS_MAX) at.tooMany(patterns.length, PATTERNS_MAX);
  at.each(patterns, ({ type, status }, item) => {
    item.at('type').name(type, qualifiedName);
    checkOneOf(status, STATUSES, item.at('status'));
  });
}

export function checkSuccessPolicy(spec: batchv1.JobSpec, at: Place): void {
  const { rules = [] } = spec.successPolicy!;
  const place = at.at('rules');
  if (rules.length === 0) {
    place.required('at least one rules must be specified when the '
      + 'successPolicy is specified');
  }
  if (rules.length > RULES_MAX) place.tooMany(rules.length, RULES_MAX);
  place.each(rules, (rule, item) =>
    checkSuccessRule(rule, spec.completions ?? 0, item));
}

function checkSuccessRule(
  { succeededCount: count, succeededIndexes: indexes }:
  batchv1.SuccessPolicyRule,
  completions: number,
  at: Place,
): void {
  if (count === undefined && indexes === undefined) {
    at.required('at least one of succeededCount or succeededIndexes must be '
      + 'specified');
  }
  const total = countOf(indexes ?? '', completions);
  const named = at.at('succeededIndexes');
  if ((indexes ?? '').length > INDEXES_LENGTH_MAX) {
    named.tooLong(INDEXES_LENGTH_MAX);
  }
  if (typeof total === 'string') {
    named.invalid(indexes, `error parsing succeededIndexes: ${total}`);
  }
  if (count === undefined) return;
  const place = at.at('succeededCount');
  notNegative(count, place);
  const most = 'must be less than or equal to';
  if (count > completions) {
    place.invalid(count,
      `${most} ${completions} (the number of specified completions)`);
  }
  const known = typeof total === 'string' ? 0 : total;
  if (indexes !== undefined && count > known) {
    place.invalid(count, `${most} ${known
    } (the number of indexes in the specified succeededIndexes field)`);
  }
}

/** Counts the indexes in a string such as '0-2,5'. Returns an error message if
 *  the string is invalid. */
function countOf(text: string, completions: number): number | string {
  let total = 0;
  let last = -1;
  for (const part of text === '' ? [] : text.split(',')) {
    const ends = part.split('-');
    if (ends.length > 2) {
      return `the fragment ${JSON.stringify(part)} violates the requirement `
        + 'that an index interval can have at most two parts separated by '
        + '\'-\'';
    }
    for (const [i, end] of ends.entries()) {
      const shown = JSON.stringify(end);
      if (!/^\d+$/.test(end)) {
        return `cannot convert string to integer for index: ${shown}`;
      }
      if (Number(end) >= completions) return `too large index: ${shown}`;
      if (Number(end) <= last) {
        return `non-increasing order, previous: ${last}, current: ${end}`;
      }
      total += i === 0 ? 1 : Number(end) - last;
      last = Number(end);
    }
  }
  return total;
}
