// The ReplicationController kind: like a ReplicaSet, but its selector is a
// plain label map.
// Upstream: pkg/registry/core/replicationcontroller,
// pkg/apis/core/{v1,validation} and printReplicationController.

import { asReplicaSet }
  from '../../../machinery/api/replication-controller-conversion.ts';
import { replicationcontrollers } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { change } from '../defaulting/index.ts';
import { notNegative } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkReplicaTemplate } from '../validation/workload.ts';
import { defineKind } from './kind.ts';
import {
  countSpec, firstGeneration, keepSpec, keepStatus,
} from './update-strategy.ts';
import { replicaSet } from './replica-set.ts';

const { printer, validation } = replicaSet;

export const replicationController = defineKind<v1.ReplicationController>({
  resource: replicationcontrollers,
  prefix: '/registry/controllers/',
  structs: `
ReplicationController: metadata !ObjectMeta, spec !ReplicationControllerSpec,
  status !ReplicationControllerStatus
ReplicationControllerSpec: replicas *int32, minReadySeconds int32,
  selector {}string, template *PodTemplateSpec
ReplicationControllerStatus: replicas !int32, fullyLabeledReplicas int32,
  readyReplicas int32, availableReplicas int32, observedGeneration int64,
  conditions []ReplicationControllerCondition@type
ReplicationControllerCondition: type !ReplicationControllerConditionType,
  status !ConditionStatus, lastTransitionTime !time, reason string,
  message string
`,
  defaulting: {
    fields: { ReplicationControllerSpec: { replicas: 1 } },
    finishes: { ReplicationController: withTemplateLabels },
  },
  validation: {
    body: checkController,
    status: (object, old, at) =>
      validation.status!(asReplicaSet(object), asReplicaSet(old), at),
  },
  printer: {
    columns: printer!.columns,
    cells: (object, now) => printer!.cells(asReplicaSet(object), now),
  },
  subresources: ['scale', 'status'],
  selectableFields: ['status.replicas'],
  orphansByDefault: '',
  prepareForCreate: (object) =>
    firstGeneration({ ...object, status: { replicas: 0 } }),
  prepareForUpdate: (object, old) => countSpec(keepStatus(object, old), old),
  prepareForStatusUpdate: keepSpec,
});

/** Defaults an empty selector and empty metadata.labels to the Pod template's
 *  labels. */
function withTemplateLabels(
  filled: v1.ReplicationController,
): v1.ReplicationController {
  const { metadata, spec } = filled;
  const labels = spec.template?.metadata?.labels;
  if (labels === undefined) return filled;
  return change('ReplicationController', filled, {
    ...isEmpty(metadata.labels)
      && { metadata: change('ObjectMeta', metadata, { labels }) },
    ...isEmpty(spec.selector) && {
      spec: change('ReplicationControllerSpec', spec, { selector: labels }),
    },
  });
}

function isEmpty(labels: object = {}): boolean {
  return Object.keys(labels).length === 0;
}

function checkController({ spec }: v1.ReplicationController, at: Place): void {
  const place = at.at('spec');
  const { minReadySeconds, replicas, selector = {}, template } = spec;
  notNegative(minReadySeconds, place.at('minReadySeconds'));
  if (isEmpty(selector)) place.at('selector').required();
  notNegative(replicas, place.at('replicas'));
  if (template === undefined) place.at('template').required();
  else {
    checkReplicaTemplate({ selector: { matchLabels: selector }, template },
      place.at('template'), 'ReplicationController');
  }
}
