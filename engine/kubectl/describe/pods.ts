// `kubectl describe` output for Pods and Pod templates.
// Upstream: pkg/describe describePod and DescribePodTemplate. The output
// matches kubectl's.

import type * as v1 from '../../machinery/api/v1.ts';
import { conditionOf } from '../../machinery/api/conditions.ts';
import { isFinished } from '../../machinery/api/pods.ts';
import { selectorText } from '../../machinery/api/selectors.ts';
import { writeContainers, writeResources } from './containers.ts';
import type { Describer } from './describer.ts';
import {
  annotationLines, longTime, NONE, pairs, since, writeController, writeLabels,
  writeName,
} from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';
import { writeVolumes } from './volumes.ts';

export const pod: Describer<v1.Pod> = {
  write(sheet, object, { now }) {
    writePlace(sheet, object);
    writeLabels(sheet, object);
    writeState(sheet, object, now);
    writeAllContainers(sheet, object);
    writeConditions(sheet, object);
    const { spec, status } = object;
    writeVolumes(sheet, spec.volumes);
    sheet.field('QoS Class', status?.qosClass ?? '');
    sheet.list('Node-Selectors', pairs(spec.nodeSelector));
    sheet.list('Tolerations', tolerationLines(spec.tolerations));
    writeSpread(sheet, spec.topologySpreadConstraints);
  },
};

function writePlace(sheet: TabWriter, object: v1.Pod): void {
  const { spec, status } = object;
  writeName(sheet, object);
  if (spec.priority !== undefined) sheet.field('Priority', spec.priority);
  if (spec.priorityClassName) {
    sheet.field('Priority Class Name', spec.priorityClassName);
  }
  if (spec.runtimeClassName) {
    sheet.field('Runtime Class Name', spec.runtimeClassName);
  }
  if (spec.serviceAccountName) {
    sheet.field('Service Account', spec.serviceAccountName);
  }
  sheet.field('Node',
    spec.nodeName ? `${spec.nodeName}/${status?.hostIP ?? ''}` : NONE);
  if (status?.startTime) sheet.field('Start Time', longTime(status.startTime));
}

function writeState(sheet: TabWriter, object: v1.Pod, now: number): void {
  const { metadata, spec, status = {} } = object;
  const { deletionTimestamp: deleted } = metadata;
  if (deleted !== undefined && !isFinished(object)) {
    sheet.field('Status', `Terminating (lasts ${since(deleted, now)})`);
    sheet.field('Termination Grace Period',
      `${metadata.deletionGracePeriodSeconds ?? 0}s`);
  } else sheet.field('Status', status.phase ?? '');
  if (status.reason) sheet.field('Reason', status.reason);
  if (status.message) sheet.field('Message', status.message);
  const { type, localhostProfile } = spec.securityContext?.seccompProfile ?? {};
  if (type !== undefined) sheet.field('SeccompProfile', type);
  if (type === 'Localhost') {
    sheet.field('LocalhostProfile', localhostProfile ?? '');
  }
  sheet.field('IP', status.podIP ?? '');
  const { podIPs = [] } = status;
  sheet.line(0, 'IPs:', ...(podIPs.length === 0 ? [NONE] : []));
  for (const { ip } of podIPs) sheet.field('IP', ip, 1);
  writeController(sheet, object);
  if (status.nominatedNodeName) {
    sheet.field('NominatedNodeName', status.nominatedNodeName);
  }
}

function writeAllContainers(sheet: TabWriter, object: v1.Pod): void {
  const { spec, status } = object;
  if (spec.resources !== undefined) {
    sheet.line(0, 'Resources:');
    writeResources(sheet, spec.resources, 1);
  }
  const { initContainers = [], ephemeralContainers = [] } = spec;
  if (initContainers.length > 0) {
    const statuses = status?.initContainerStatuses;
    writeContainers(sheet, 'Init Containers', initContainers,
      { statuses, pod: object });
  }
  writeContainers(sheet, 'Containers', spec.containers,
    { statuses: status?.containerStatuses, pod: object });
  if (ephemeralContainers.length === 0) return;
  writeContainers(sheet, 'Ephemeral Containers', ephemeralContainers,
    { statuses: status?.ephemeralContainerStatuses, pod: object });
}

function writeConditions(sheet: TabWriter, object: v1.Pod): void {
  const { readinessGates = [] } = object.spec;
  const { conditions = [] } = object.status ?? {};
  const gates = readinessGates.map(({ conditionType: type }) =>
    ({ type, status: conditionOf(object, type)?.status ?? NONE }));
  const both = { 'Readiness Gates': gates, 'Conditions': conditions };
  for (const [title, facts] of Object.entries(both)) {
    if (facts.length === 0) continue;
    sheet.line(0, `${title}:`);
    sheet.line(1, 'Type', 'Status');
    for (const { type, status } of facts) {
      sheet.line(1, `${type} `, `${status} `);
    }
  }
}

function tolerationLines(
  tolerations: readonly v1.Toleration[] = [],
): string[] {
  const keyOf = ({ key = '' }: v1.Toleration): string => key;
  const sorted = tolerations.toSorted((a, b) =>
    (keyOf(a) < keyOf(b) ? -1 : keyOf(a) > keyOf(b) ? 1 : 0));
  return sorted.map(({ key, value, effect, operator, tolerationSeconds }) => {
    const what = `${key ?? ''}${value ? `=${value}` : ''}${
      effect ? `:${effect}` : ''}`;
    const exists = operator === 'Exists' && !value ? ['op=Exists'] : [];
    const time = tolerationSeconds === undefined
      ? [] : [`for ${tolerationSeconds}s`];
    return [...(what === '' ? [] : [what]), ...exists, ...time].join(' ');
  });
}

function writeSpread(
  sheet: TabWriter,
  constraints: readonly v1.TopologySpreadConstraint[] = [],
  indent = '',
): void {
  if (constraints.length === 0) return;
  const sorted = constraints.toSorted((a, b) =>
    (a.topologyKey < b.topologyKey ? -1 : 1));
  sheet.list(`${indent}Topology Spread Constraints`, sorted.map(
    ({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) =>
      `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded`
        + (labelSelector === undefined ? ''
          : ` for selector ${selectorText(labelSelector)}`)));
}

export function writeTemplate(
  sheet: TabWriter,
  { metadata, spec }: v1.PodTemplateSpec,
): void {
  sheet.line(0, 'Pod Template:');
  sheet.list('Labels', pairs(metadata?.labels), 1);
  const annotations = metadata?.annotations ?? {};
  if (Object.keys(annotations).length > 0) {
    sheet.list('Annotations', annotationLines(annotations), 1);
  }
  if (spec.serviceAccountName) {
    sheet.field('Service Account', spec.serviceAccountName, 1);
  }
  const { initContainers = [] } = spec;
  if (initContainers.length > 0) {
    writeContainers(sheet, 'Init Containers', initContainers);
  }
  writeContainers(sheet, 'Containers', spec.containers);
  writeVolumes(sheet, spec.volumes, true);
  writeSpread(sheet, spec.topologySpreadConstraints, '  ');
  if (spec.priorityClassName) {
    sheet.field('Priority Class Name', spec.priorityClassName, 1);
  }
  sheet.list('Node-Selectors', pairs(spec.nodeSelector), 1);
  sheet.list('Tolerations', tolerationLines(spec.tolerations), 1);
}
