// `kubectl describe` output for Deployments, ReplicaSets,
// ReplicationControllers, DaemonSets and StatefulSets.
// Upstream: pkg/describe. The lines and their order match kubectl's.

import type { Process } from '../../kernel/process.ts';
import type * as appsv1 from '../../machinery/api/appsv1.ts';
import { asReplicaSet }
  from '../../machinery/api/replication-controller-conversion.ts';
import { byAge } from '../../machinery/api/age.ts';
import { canonicalText } from '../../machinery/api/hash.ts';
import type { ApiObject, LabelSelector } from '../../machinery/api/meta.ts';
import { controllerOf } from '../../machinery/api/owners.ts';
import { pods, replicasets } from '../../machinery/api/resource.ts';
import { selectorText } from '../../machinery/api/selectors.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { HASH_LABEL } from '../../machinery/api/well-known.ts';
import type { Client } from '../../machinery/contract/component.ts';
import type { Describer } from './describer.ts';
import {
  annotationLines, bracketed, longTime, NONE, pairs, pairsText,
  writeController, writeLabels, writeName,
} from './format-values.ts';
import { writeTemplate } from './pods.ts';
import type { TabWriter } from './tab-writer.ts';

export const deployment: Describer<appsv1.Deployment> = {
  *write(sheet, object, { client }) {
    const { metadata, spec, status = {} } = object;
    writeName(sheet, object);
    sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
    writeLabels(sheet, object);
    sheet.field('Selector', selectorText(spec.selector));
    const counts = [
      [spec.replicas, 'desired'], [status.updatedReplicas, 'updated'],
      [status.replicas, 'total'], [status.availableReplicas, 'available'],
      [status.unavailableReplicas, 'unavailable'],
    ] as const;
    sheet.field('Replicas', counts.map(([count = 0, word]) =>
      `${count} ${word}`).join(' | '));
    const { type = '', rollingUpdate } = spec.strategy ?? {};
    sheet.field('StrategyType', type);
    sheet.field('MinReadySeconds', spec.minReadySeconds ?? 0);
    if (rollingUpdate !== undefined) {
      sheet.field('RollingUpdateStrategy',
        `${rollingUpdate.maxUnavailable ?? 0} max unavailable, ${
          rollingUpdate.maxSurge ?? 0} max surge`);
    }
    writeTemplate(sheet, spec.template);
    writeConditions(sheet, status.conditions);
    const sets = yield* replicaSetsOf(client, object);
    if (sets.length === 0) return;
    const wanted = templateText(spec.template);
    const current = sets.find(({ spec: { template } }) =>
      template !== undefined && templateText(template) === wanted);
    sheet.field('OldReplicaSets',
      setsText(sets.filter((set) => set !== current)));
    sheet.field('NewReplicaSet',
      setsText(current === undefined ? [] : [current]));
  },
};

function templateText({ metadata, spec }: v1.PodTemplateSpec): string {
  const labels = pairs(metadata?.labels)
    .filter((pair) => !pair.startsWith(`${HASH_LABEL}=`));
  return canonicalText([labels, metadata?.annotations ?? {}, spec]);
}

/** Lists the ReplicaSets that a Deployment owns, oldest first. */
function* replicaSetsOf(
  client: Client,
  { metadata: { namespace, uid }, spec }: appsv1.Deployment,
): Process<readonly appsv1.ReplicaSet[]> {
  const { items } = yield* client.resource(replicasets).list({
    namespace, labelSelector: selectorText(spec.selector),
  });
  return items.filter((set) => controllerOf(set)?.uid === uid).sort(byAge);
}

function setsText(sets: readonly appsv1.ReplicaSet[]): string {
  return sets.map(({ metadata: { name }, spec, status }) =>
    `${name} (${status?.replicas ?? 0}/${spec.replicas ?? 1} replicas created)`)
    .join(', ') || NONE;
}

function writeConditions(
  sheet: TabWriter,
  conditions: readonly {
    readonly type: string;
    readonly status: string;
    readonly reason?: string;
  }[] = [],
): void {
  if (conditions.length === 0) return;
  sheet.line(0, 'Conditions:');
  sheet.table(1, ['Type', 'Status', 'Reason'], conditions.map((condition) =>
    [`${condition.type} `, condition.status, condition.reason ?? '']));
}

/** Counts a workload's Pods by their phase. */
function* podsStatus(
  client: Client,
  { metadata: { namespace = '', uid } }: ApiObject,
  selector: LabelSelector | undefined,
): Process<string> {
  const { items } = yield* client.resource(pods).list({
    namespace, labelSelector: selectorText(selector),
  });
  const count = (phase: string): number => items.filter((pod) =>
    controllerOf(pod)?.uid === uid && pod.status?.phase === phase).length;
  return `${count('Running')} Running / ${count('Pending')} Waiting / ${
    count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
}

export const replicaSet: Describer<appsv1.ReplicaSet> = {
  *write(sheet, object, { client }) {
    const { spec, status } = object;
    writeName(sheet, object);
    sheet.field('Selector', selectorText(spec.selector));
    writeLabels(sheet, object);
    writeController(sheet, object);
    sheet.field('Replicas',
      `${status?.replicas ?? 0} current / ${spec.replicas ?? 1} desired`);
    sheet.field('Pods Status',
      yield* podsStatus(client, object, spec.selector));
    if (spec.template !== undefined) writeTemplate(sheet, spec.template);
    writeConditions(sheet, status?.conditions);
  },
};

export const replicationController: Describer<v1.ReplicationController> = {
  write: (sheet, object, surroundings) =>
    replicaSet.write(sheet, asReplicaSet(object), surroundings),
};

export const daemonSet: Describer<appsv1.DaemonSet> = {
  *write(sheet, object, { client }) {
    const { spec, status } = object;
    writeName(sheet, object);
    sheet.field('Selector', selectorText(spec.selector));
    sheet.field('Node-Selector', pairsText(spec.template.spec.nodeSelector));
    writeLabels(sheet, object);
    for (const [words, count = 0] of [
      ['Desired Number of Nodes Scheduled', status.desiredNumberScheduled],
      ['Current Number of Nodes Scheduled', status.currentNumberScheduled],
      ['Number of Nodes Scheduled with Up-to-date Pods',
        status.updatedNumberScheduled],
      ['Number of Nodes Scheduled with Available Pods',
        status.numberAvailable],
      ['Number of Nodes Misscheduled', status.numberMisscheduled],
    ] as const) sheet.line(0, `${words}: ${count}`);
    sheet.field('Pods Status',
      yield* podsStatus(client, object, spec.selector));
    writeTemplate(sheet, spec.template);
  },
};

export const statefulSet: Describer<appsv1.StatefulSet> = {
  *write(sheet, object, { client }) {
    const { metadata, spec, status } = object;
    writeName(sheet, object);
    sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
    sheet.field('Selector', selectorText(spec.selector));
    writeLabels(sheet, object);
    sheet.field('Replicas',
      `${spec.replicas ?? 1} desired | ${status.replicas} total`);
    const { type = '', rollingUpdate } = spec.updateStrategy ?? {};
    sheet.field('Update Strategy', type);
    if (rollingUpdate?.partition !== undefined) {
      sheet.field('Partition', rollingUpdate.partition, 1);
    }
    sheet.field('Pods Status',
      yield* podsStatus(client, object, spec.selector));
    writeTemplate(sheet, spec.template);
    const { volumeClaimTemplates: claims = [] } = spec;
    sheet.line(0, 'Volume Claims:', ...(claims.length === 0 ? [NONE] : []));
    for (const { metadata: meta, spec: claim } of claims) {
      sheet.field('Name', meta?.name ?? '', 1);
      sheet.field('StorageClass', claim.storageClassName ?? '', 1);
      sheet.list('Labels', pairs(meta?.labels), 1);
      sheet.list('Annotations', annotationLines(meta?.annotations), 1);
      sheet.field('Capacity',
        claim.resources?.requests?.['storage'] ?? '<default>', 1);
      sheet.field('Access Modes', bracketed(claim.accessModes), 1);
    }
  },
};
