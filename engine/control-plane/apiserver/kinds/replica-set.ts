// The ReplicaSet kind: maintains a number of Pods from one template.
// Upstream: pkg/registry/apps/replicaset, pkg/apis/apps/{v1,validation} and
// printReplicaSet.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { replicasets } from '../../../machinery/api/resource.ts';
import {
  age, columns, templateCells, TEMPLATE_COLUMNS,
} from '../printing/index.ts';
import { notNegative, struct } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import {
  checkCounts, checkSelectorAndTemplate, checkSelectorKept,
} from '../validation/workload.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

export const replicaSet = defineKind<appsv1.ReplicaSet>({
  resource: replicasets,
  structs: `
ReplicaSet: metadata !ObjectMeta, spec !ReplicaSetSpec,
  status !ReplicaSetStatus
ReplicaSetSpec: replicas *int32, minReadySeconds int32,
  selector !*LabelSelector, template !PodTemplateSpec
ReplicaSetStatus: replicas !int32, fullyLabeledReplicas int32,
  readyReplicas int32, availableReplicas int32, terminatingReplicas *int32,
  observedGeneration int64, conditions []ReplicaSetCondition@type
ReplicaSetCondition: type !ReplicaSetConditionType, status !ConditionStatus,
  lastTransitionTime !time, reason string, message string
`,
  defaulting: { fields: { ReplicaSetSpec: { replicas: 1 } } },
  validation: {
    body: checkReplicaSet, update: checkSelectorKept, status: checkStatus,
  },
  printer: {
    columns: columns(
      'Name', 'Desired:integer', 'Current:integer', 'Ready:integer', 'Age',
      ...TEMPLATE_COLUMNS,
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      spec.replicas ?? 0,
      status?.replicas ?? 0,
      status?.readyReplicas ?? 0,
      age(metadata.creationTimestamp, now),
      ...templateCells(spec),
    ],
  },
  subresources: ['scale', 'status'],
  selectableFields: ['status.replicas'],
  prepareForCreate: (object) =>
    firstGeneration({ ...object, status: { replicas: 0 } }),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

function checkReplicaSet({ spec }: appsv1.ReplicaSet, at: Place): void {
  const place = at.at('spec');
  checkReplicas(spec, place);
  checkSelectorAndTemplate(spec, place);
}

const checkReplicas = struct<appsv1.ReplicaSetSpec>({
  replicas: notNegative,
  minReadySeconds: notNegative,
});

function checkStatus(
  { status }: appsv1.ReplicaSet,
  _old: appsv1.ReplicaSet,
  at: Place,
): void {
  checkCounts(status, at.at('status'), [
    'replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas',
    'observedGeneration', 'terminatingReplicas',
  ], 'fullyLabeledReplicas');
}
