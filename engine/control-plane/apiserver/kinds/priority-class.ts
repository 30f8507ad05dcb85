// The PriorityClass kind: assigns a scheduling priority to Pods.
// Upstream: pkg/registry/scheduling/priorityclass and
// pkg/apis/scheduling/{validation,helpers}.

import { priorityclasses } from '../../../machinery/api/resource.ts';
import type { PriorityClass } from '../../../machinery/api/schedulingv1.ts';
import { age, columns } from '../printing/index.ts';
import { immutable } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkPreemptionPolicy } from '../validation/pod.ts';
import { defineKind } from './kind.ts';
import { firstGeneration } from './update-strategy.ts';

const USER_PRIORITY_MAX = 1_000_000_000;
const SYSTEM_PREFIX = 'system-';

/** The values of the built-in PriorityClasses, which the API server creates. */
export const SYSTEM_CLASSES: Readonly<Record<string, number>> = {
  'system-node-critical': 2_000_001_000,
  'system-cluster-critical': 2_000_000_000,
};

export const priorityClass = defineKind<PriorityClass>({
  resource: priorityclasses,
  structs: `
PriorityClass: metadata !ObjectMeta, value !int32, globalDefault bool,
  description string, preemptionPolicy *PreemptionPolicy
`,
  defaulting: {
    fields: { PriorityClass: { preemptionPolicy: 'PreemptLowerPriority' } },
  },
  validation: { create: checkValue, update: checkKept },
  printer: {
    columns: columns(
      'Name', 'Value:integer', 'Global-Default:boolean', 'Age',
      'PreemptionPolicy',
    ),
    cells: ({ metadata, value, globalDefault, preemptionPolicy }, now) => [
      metadata.name,
      value,
      globalDefault ?? false,
      age(metadata.creationTimestamp, now),
      preemptionPolicy ?? '',
    ],
  },
  prepareForCreate: firstGeneration,
  refusesDeletion: (name) => (Object.hasOwn(SYSTEM_CLASSES, name)
    ? 'this is a system priority class and cannot be deleted' : undefined),
});

function checkValue(object: PriorityClass, at: Place): void {
  const { name } = object.metadata;
  if (name?.startsWith(SYSTEM_PREFIX) === true) {
    checkSystemClass(name, object, at.at('metadata').at('name'));
  } else if (object.value > USER_PRIORITY_MAX) {
    at.at('value').forbidden(
      'maximum allowed value of a user defined priority is ' +
      USER_PRIORITY_MAX);
  }
  checkPreemptionPolicy(object.preemptionPolicy, at.at('preemptionPolicy'));
}

function checkSystemClass(
  name: string,
  { value, globalDefault }: PriorityClass,
  at: Place,
): void {
  const known = SYSTEM_CLASSES[name];
  if (known === value && globalDefault !== true) return;
  let why = `${name} is not a known system priority class`;
  if (known !== undefined) {
    why = known === value ? `globalDefault of ${name} must be false`
      : `value of ${name} PriorityClass must be ${known}`;
  }
  at.forbidden(
    `priority class names with '${SYSTEM_PREFIX}' prefix are reserved for ` +
    `system use only. error: ${why}`);
}

function checkKept(
  object: PriorityClass,
  old: PriorityClass,
  at: Place,
): void {
  if (object.value !== old.value) {
    at.at('value').forbidden('may not be changed in an update.');
  }
  immutable(object.preemptionPolicy, old.preemptionPolicy,
    at.at('preemptionPolicy'));
}
