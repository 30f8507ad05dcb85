// The StatefulSet kind: Pods with stable names and their own storage.
// Upstream: pkg/registry/apps/statefulset, pkg/apis/apps/{v1,validation} and
// printStatefulSet.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { statefulsets } from '../../../machinery/api/resource.ts';
import { change, fill } from '../defaulting/index.ts';
import {
  age, columns, templateCells, TEMPLATE_COLUMNS,
} from '../printing/index.ts';
import { notNegative, struct } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkSelectorAndTemplate } from '../validation/workload.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

/** One field declaration of the StatefulSet type. It is too long to fit on one
 *  line of the `structs` string below. */
const RETENTION = 'persistentVolumeClaimRetentionPolicy '
  + '*StatefulSetPersistentVolumeClaimRetentionPolicy';
const RETAIN = { whenDeleted: 'Retain', whenScaled: 'Retain' };
const MAY_CHANGE = [
  'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy', 'minReadySeconds',
] as const;

export const statefulSet = defineKind<appsv1.StatefulSet>({
  resource: statefulsets,
  structs: `
StatefulSet: metadata !ObjectMeta, spec !StatefulSetSpec,
  status !StatefulSetStatus
StatefulSetSpec: replicas *int32, selector !*LabelSelector,
  template !PodTemplateSpec, volumeClaimTemplates []PersistentVolumeClaim,
  serviceName !string, podManagementPolicy PodManagementPolicyType,
  updateStrategy !StatefulSetUpdateStrategy, revisionHistoryLimit *int32,
  minReadySeconds int32, ${RETENTION},
  ordinals *StatefulSetOrdinals
StatefulSetUpdateStrategy: type StatefulSetUpdateStrategyType,
  rollingUpdate *RollingUpdateStatefulSetStrategy
RollingUpdateStatefulSetStrategy: partition *int32, maxUnavailable *intOrString
StatefulSetPersistentVolumeClaimRetentionPolicy:
  whenDeleted PersistentVolumeClaimRetentionPolicyType,
  whenScaled PersistentVolumeClaimRetentionPolicyType
StatefulSetOrdinals: start !int32
StatefulSetStatus: observedGeneration int64, replicas !int32,
  readyReplicas int32, currentReplicas int32, updatedReplicas int32,
  currentRevision string, updateRevision string, collisionCount *int32,
  conditions []StatefulSetCondition@type, availableReplicas !int32
StatefulSetCondition: type !StatefulSetConditionType, status !ConditionStatus,
  lastTransitionTime time, reason string, message string
`,
  defaulting: {
    fields: {
      StatefulSetSpec: {
        replicas: 1, podManagementPolicy: 'OrderedReady',
        revisionHistoryLimit: 10,
        persistentVolumeClaimRetentionPolicy: RETAIN,
      },
      StatefulSetUpdateStrategy: { type: 'RollingUpdate' },
      StatefulSetPersistentVolumeClaimRetentionPolicy: RETAIN,
    },
    finishes: { StatefulSetUpdateStrategy: withPartition },
  },
  validation: { body: checkStatefulSet, update: checkKept },
  printer: {
    columns: columns('Name', 'Ready', 'Age', ...TEMPLATE_COLUMNS.slice(0, 2)),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      `${status.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
      age(metadata.creationTimestamp, now),
      ...templateCells(spec).slice(0, 2),
    ],
  },
  subresources: ['scale', 'status'],
  prepareForCreate: (object) => firstGeneration({
    ...object, status: { replicas: 0, availableReplicas: 0 },
  }),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

function withPartition(
  filled: appsv1.StatefulSetUpdateStrategy,
): appsv1.StatefulSetUpdateStrategy {
  if (filled.type !== 'RollingUpdate') return filled;
  return change('StatefulSetUpdateStrategy', filled, {
    rollingUpdate: fill('RollingUpdateStatefulSetStrategy',
      filled.rollingUpdate ?? {}, { partition: 0 }),
  });
}

const checkNumbers = struct<appsv1.StatefulSetSpec>({
  replicas: notNegative,
  revisionHistoryLimit: notNegative,
  minReadySeconds: notNegative,
});

function checkStatefulSet({ spec }: appsv1.StatefulSet, root: Place): void {
  const at = root.at('spec');
  at.at('podManagementPolicy')
    .oneOf(spec.podManagementPolicy ?? '', ['OrderedReady', 'Parallel']);
  const { type = '' } = spec.updateStrategy ?? {};
  at.at('updateStrategy').oneOf(type, ['OnDelete', 'RollingUpdate']);
  checkNumbers(spec, at);
  checkSelectorAndTemplate(withClaims(spec), at, 'statefulset');
}

/** Adds a volume to the Pod template for each volumeClaimTemplate, replacing
 *  any volume that has the same name. */
function withClaims(spec: appsv1.StatefulSetSpec): appsv1.StatefulSetSpec {
  const { template, volumeClaimTemplates = [] } = spec;
  if (volumeClaimTemplates.length === 0) return spec;
  const names = volumeClaimTemplates.map(({ metadata }) => metadata.name);
  const volumes = [
    ...(template.spec.volumes ?? []).filter(({ name }) =>
      !names.includes(name)),
    ...names.map((name) =>
      ({ name, persistentVolumeClaim: { claimName: name } })),
  ];
  const podSpec = { ...template.spec, volumes };
  return { ...spec, template: { ...template, spec: podSpec } };
}

function checkKept(
  { spec }: appsv1.StatefulSet,
  { spec: old }: appsv1.StatefulSet,
  at: Place,
): void {
  const changed = Object.fromEntries(MAY_CHANGE.map((name) =>
    [name, spec[name]]));
  if (isEqual({ ...old, ...changed }, spec)) return;
  const names = MAY_CHANGE.map((name) => `'${name}'`);
  at.at('spec').forbidden('updates to statefulset spec for fields other than '
    + `${names.slice(0, -1).join(', ')} and ${names.at(-1)} are forbidden`);
}
