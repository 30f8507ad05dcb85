// The PodDisruptionBudget kind: limits how many Pods may be unavailable at
// once. The disruption controller maintains each budget's status, and the API
// server checks that status before it evicts a Pod.
// Upstream: pkg/registry/policy/poddisruptionbudget, pkg/apis/policy/validation
// and printPodDisruptionBudget.

import type { IntOrString } from '../../../machinery/api/meta.ts';
import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import { poddisruptionbudgets } from '../../../machinery/api/resource.ts';
import { age, columns } from '../printing/index.ts';
import { notNegative } from '../validation/checks.ts';
import { checkSelector } from '../validation/meta.ts';
import { percent } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

const UNSET = 'N/A';
const POLICIES = ['AlwaysAllow', 'IfHealthyBudget'];
const NOBODY = {
  disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0,
};

export const podDisruptionBudget = defineKind<PodDisruptionBudget>({
  resource: poddisruptionbudgets,
  structs: `
PodDisruptionBudget: metadata !ObjectMeta, spec !PodDisruptionBudgetSpec,
  status !PodDisruptionBudgetStatus
PodDisruptionBudgetSpec: minAvailable *intOrString, selector *LabelSelector,
  maxUnavailable *intOrString,
  unhealthyPodEvictionPolicy *UnhealthyPodEvictionPolicyType
PodDisruptionBudgetStatus: observedGeneration int64, disruptedPods {}time,
  disruptionsAllowed !int32, currentHealthy !int32, desiredHealthy !int32,
  expectedPods !int32, conditions []Condition@type
`,
  validation: { body: checkBudget },
  printer: {
    columns: columns(
      'Name', 'Min Available', 'Max Unavailable',
      'Allowed Disruptions:integer', 'Age',
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      String(spec.minAvailable ?? UNSET),
      String(spec.maxUnavailable ?? UNSET),
      status.disruptionsAllowed ?? 0,
      age(metadata.creationTimestamp, now),
    ],
  },
  subresources: ['status'],
  prepareForCreate: (object) => firstGeneration({ ...object, status: NOBODY }),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

function checkBudget({ spec }: PodDisruptionBudget, root: Place): void {
  const at = root.at('spec');
  const {
    minAvailable, selector, maxUnavailable, unhealthyPodEvictionPolicy: policy,
  } = spec;
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    at.invalid({
      MinAvailable: minAvailable,
      Selector: selector ?? null,
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    }, 'minAvailable and maxUnavailable cannot be both set');
  }
  checkAmount(minAvailable, at.at('minAvailable'));
  checkAmount(maxUnavailable, at.at('maxUnavailable'));
  checkSelector(selector, at.at('selector'));
  if (policy === undefined) return;
  at.at('unhealthyPodEvictionPolicy').oneOf(policy, POLICIES);
}

function checkAmount(value: IntOrString | undefined, at: Place): void {
  if (typeof value !== 'string') {
    notNegative(value, at);
    return;
  }
  at.name(value, percent);
  if (percent(value).length > 0 || Number(value.slice(0, -1)) <= 100) return;
  at.invalid(value, 'must not be greater than 100%');
}
