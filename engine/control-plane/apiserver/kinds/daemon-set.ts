// The DaemonSet kind: runs one Pod on each node.
// Upstream: pkg/registry/apps/daemonset, pkg/apis/apps/{v1,validation} and
// printDaemonSet.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import type { IntOrString } from '../../../machinery/api/meta.ts';
import { daemonsets } from '../../../machinery/api/resource.ts';
import { selectorText } from '../../../machinery/api/selectors.ts';
import { change, fill } from '../defaulting/index.ts';
import {
  age, columns, templateCells, TEMPLATE_COLUMNS,
} from '../printing/index.ts';
import { notNegative } from '../validation/checks.ts';
import { percent } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import { checkSelectorAndTemplate, checkSelectorKept }
  from '../validation/workload.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';

/** The annotation that counts changes to the Pod template. */
const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

export const daemonSet = defineKind<appsv1.DaemonSet>({
  resource: daemonsets,
  structs: `
DaemonSet: metadata !ObjectMeta, spec !DaemonSetSpec, status !DaemonSetStatus
DaemonSetSpec: selector !*LabelSelector, template !PodTemplateSpec,
  updateStrategy !DaemonSetUpdateStrategy, minReadySeconds int32,
  revisionHistoryLimit *int32
DaemonSetUpdateStrategy: type DaemonSetUpdateStrategyType,
  rollingUpdate *RollingUpdateDaemonSet
RollingUpdateDaemonSet: maxUnavailable *intOrString, maxSurge *intOrString
DaemonSetStatus: currentNumberScheduled !int32, numberMisscheduled !int32,
  desiredNumberScheduled !int32, numberReady !int32, observedGeneration int64,
  updatedNumberScheduled int32, numberAvailable int32, numberUnavailable int32,
  collisionCount *int32, conditions []DaemonSetCondition@type
DaemonSetCondition: type !DaemonSetConditionType, status !ConditionStatus,
  lastTransitionTime time, reason string, message string
`,
  defaulting: {
    fields: {
      DaemonSetSpec: { revisionHistoryLimit: 10 },
      DaemonSetUpdateStrategy: { type: 'RollingUpdate' },
    },
    finishes: { DaemonSetUpdateStrategy: withBounds },
  },
  validation: { body: checkDaemonSet, update: checkSelectorKept },
  printer: {
    columns: columns(
      'Name', 'Desired:integer', 'Current:integer', 'Ready:integer',
      'Up-to-date:integer', 'Available:integer', 'Node Selector', 'Age',
      ...TEMPLATE_COLUMNS,
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      status.desiredNumberScheduled,
      status.currentNumberScheduled,
      status.numberReady,
      status.updatedNumberScheduled ?? 0,
      status.numberAvailable ?? 0,
      selectorText({ matchLabels: spec.template.spec.nodeSelector ?? {} }),
      age(metadata.creationTimestamp, now),
      ...templateCells(spec),
    ],
  },
  subresources: ['status'],
  prepareForCreate: (object) => withTemplateGeneration(firstGeneration({
    ...object,
    status: {
      currentNumberScheduled: 0, numberMisscheduled: 0,
      desiredNumberScheduled: 0, numberReady: 0,
    },
  }), 1),
  prepareForUpdate(object, old) {
    const before = Number(old.metadata.annotations?.[TEMPLATE_GENERATION]);
    const isSame = isEqual(object.spec.template, old.spec.template);
    return withTemplateGeneration(countSpec(keepStatus(object, old), old),
      isSame ? before : before + 1);
  },
  prepareForStatusUpdate: keepSpec,
});

function withTemplateGeneration(
  object: appsv1.DaemonSet,
  generation: number,
): appsv1.DaemonSet {
  const { metadata } = object;
  const annotations = {
    ...metadata.annotations, [TEMPLATE_GENERATION]: String(generation),
  };
  return { ...object, metadata: { ...metadata, annotations } };
}

function withBounds(
  filled: appsv1.DaemonSetUpdateStrategy,
): appsv1.DaemonSetUpdateStrategy {
  if (filled.type !== 'RollingUpdate') return filled;
  return change('DaemonSetUpdateStrategy', filled, {
    rollingUpdate: fill('RollingUpdateDaemonSet', filled.rollingUpdate ?? {},
      { maxUnavailable: 1, maxSurge: 0 }),
  });
}

function checkDaemonSet({ spec }: appsv1.DaemonSet, root: Place): void {
  const at = root.at('spec');
  checkSelectorAndTemplate(spec, at, 'daemonset');
  notNegative(spec.minReadySeconds, at.at('minReadySeconds'));
  notNegative(spec.revisionHistoryLimit, at.at('revisionHistoryLimit'));
  const { type = '', rollingUpdate = {} } = spec.updateStrategy ?? {};
  const place = at.at('updateStrategy');
  if (type === 'OnDelete') return;
  if (type !== 'RollingUpdate') {
    place.notSupported(type, ['OnDelete', 'RollingUpdate']);
    return;
  }
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate;
  const unavailable = place.at('rollingUpdate').at('maxUnavailable');
  checkAmount(maxUnavailable, unavailable);
  checkAmount(maxSurge, place.at('rollingUpdate').at('maxSurge'));
  const [isNone, hasSurge] = [maxUnavailable, maxSurge].map((amount) =>
    Number.parseInt(String(amount), 10) === 0);
  if (isNone !== hasSurge) return;
  if (isNone) {
    unavailable.required('cannot be 0 when maxSurge is 0');
  } else {
    place.at('rollingUpdate').at('maxSurge')
      .invalid(maxSurge, 'may not be set when maxUnavailable is non-zero');
  }
}

function checkAmount(value: IntOrString, at: Place): void {
  if (typeof value === 'number') notNegative(value, at);
  else at.name(value, percent);
}
