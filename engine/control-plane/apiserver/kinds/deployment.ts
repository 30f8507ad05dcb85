// The Deployment kind: rolls Pods out from one version to the next.
// Upstream: pkg/registry/apps/deployment, pkg/apis/apps/{v1,validation} and
// printDeployment.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { deployments } from '../../../machinery/api/resource.ts';
import { change, fill } from '../defaulting/index.ts';
import {
  age, columns, templateCells, TEMPLATE_COLUMNS,
} from '../printing/index.ts';
import { notNegative, struct } from '../validation/checks.ts';
import { percent } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import {
  checkCounts, checkSelectorAndTemplate, checkSelectorKept,
} from '../validation/workload.ts';
import { defineKind } from './kind.ts';
import {
  count, firstGeneration, keepMeta, keepSpec, keepStatus,
} from './update-strategy.ts';

export const deployment = defineKind<appsv1.Deployment>({
  resource: deployments,
  structs: `
Deployment: metadata !ObjectMeta, spec !DeploymentSpec,
  status !DeploymentStatus
DeploymentSpec: replicas *int32, selector !*LabelSelector,
  template !PodTemplateSpec, strategy !DeploymentStrategy+retainKeys,
  minReadySeconds int32, revisionHistoryLimit *int32, paused bool,
  progressDeadlineSeconds *int32
DeploymentStrategy: type DeploymentStrategyType,
  rollingUpdate *RollingUpdateDeployment
RollingUpdateDeployment: maxUnavailable *intOrString, maxSurge *intOrString
DeploymentStatus: observedGeneration int64, replicas int32,
  updatedReplicas int32, readyReplicas int32, availableReplicas int32,
  unavailableReplicas int32, terminatingReplicas *int32,
  conditions []DeploymentCondition@type, collisionCount *int32
DeploymentCondition: type !DeploymentConditionType, status !ConditionStatus,
  lastUpdateTime !time, lastTransitionTime !time, reason string, message string
`,
  defaulting: {
    fields: {
      DeploymentSpec: {
        replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600,
      },
      DeploymentStrategy: { type: 'RollingUpdate' },
    },
    finishes: { DeploymentStrategy: withBounds },
  },
  validation: {
    body: checkDeployment, update: checkSelectorKept, status: checkStatus,
  },
  printer: {
    columns: columns(
      'Name', 'Ready', 'Up-to-date', 'Available', 'Age', ...TEMPLATE_COLUMNS,
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      `${status?.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
      status?.updatedReplicas ?? 0,
      status?.availableReplicas ?? 0,
      age(metadata.creationTimestamp, now),
      ...templateCells(spec),
    ],
  },
  subresources: ['scale', 'status'],
  prepareForCreate: (object) => firstGeneration({ ...object, status: {} }),
  prepareForUpdate(object, old) {
    const own = keepStatus(object, old);
    // Annotation changes also increment the generation, because rollbacks used
    // to be requested through an annotation.
    return count(own, old, !isEqual(own.spec, old.spec)
      || !isEqual(own.metadata.annotations, old.metadata.annotations));
  },
  prepareForStatusUpdate: (object, old) =>
    keepMeta(keepSpec(object, old), old, 'labels'),
});

function withBounds(
  filled: appsv1.DeploymentStrategy,
): appsv1.DeploymentStrategy {
  if (filled.type !== 'RollingUpdate') return filled;
  return change('DeploymentStrategy', filled, {
    rollingUpdate: fill('RollingUpdateDeployment', filled.rollingUpdate ?? {}, {
      maxUnavailable: '25%',
      maxSurge: '25%',
    }),
  });
}

function checkDeployment({ spec }: appsv1.Deployment, at: Place): void {
  const place = at.at('spec');
  notNegative(spec.replicas, place.at('replicas'));
  checkSelectorAndTemplate(spec, place);
  checkStrategy(spec.strategy ?? {}, place.at('strategy'));
  checkTimes(spec, place);
  const { progressDeadlineSeconds: deadline, minReadySeconds = 0 } = spec;
  if (deadline === undefined || deadline > minReadySeconds) return;
  place.at('progressDeadlineSeconds')
    .invalid(deadline, 'must be greater than minReadySeconds');
}

const checkTimes = struct<appsv1.DeploymentSpec>({
  minReadySeconds: notNegative,
  revisionHistoryLimit: notNegative,
  progressDeadlineSeconds: notNegative,
});

function checkStrategy(
  { type = '', rollingUpdate }: appsv1.DeploymentStrategy,
  at: Place,
): void {
  const place = at.at('rollingUpdate');
  if (type === 'Recreate') {
    if (rollingUpdate === undefined) return;
    place.forbidden("may not be specified when strategy `type` is 'Recreate'");
  } else if (type === 'RollingUpdate') {
    checkRollingUpdate(rollingUpdate ?? {}, place);
  } else {
    const shown = { Type: type, RollingUpdate: rollingUpdate ?? null };
    at.notSupported(shown, ['Recreate', 'RollingUpdate']);
  }
}

function checkRollingUpdate(
  { maxUnavailable = 0, maxSurge = 0 }: appsv1.RollingUpdateDeployment,
  at: Place,
): void {
  const place = at.at('maxUnavailable');
  checkCountOrPercent(maxUnavailable, place);
  checkCountOrPercent(maxSurge, at.at('maxSurge'));
  if (amount(maxUnavailable) === 0 && amount(maxSurge) === 0) {
    place.invalid(maxUnavailable, 'may not be 0 when `maxSurge` is 0');
  }
  if (typeof maxUnavailable === 'number' || amount(maxUnavailable) <= 100) {
    return;
  }
  place.invalid(maxUnavailable, 'must not be greater than 100%');
}

function checkCountOrPercent(value: number | string, at: Place): void {
  if (typeof value === 'number') notNegative(value, at);
  else at.name(value, percent);
}

/** Returns the number in a count or a percentage such as '25%', or 0 for any
 *  other string. */
function amount(value: number | string): number {
  if (typeof value === 'number') return value;
  return percent(value).length > 0 ? 0 : Number(value.slice(0, -1));
}

function checkStatus(
  { status }: appsv1.Deployment,
  old: appsv1.Deployment,
  at: Place,
): void {
  const place = at.at('status');
  checkCounts(status, place, [
    'observedGeneration', 'replicas', 'updatedReplicas', 'readyReplicas',
    'availableReplicas', 'unavailableReplicas', 'terminatingReplicas',
    'collisionCount',
  ], 'updatedReplicas');
  const { collisionCount = 0 } = status;
  if (collisionCount >= (old.status.collisionCount ?? 0)) return;
  place.at('collisionCount').invalid(collisionCount, 'cannot be decremented');
}
