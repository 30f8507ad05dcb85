// The Pod kind: containers that run together on a node. Most of the definition
// is in other files: schema/pod.ts, defaulting/pod.ts, validation/pod*.ts and
// printing/pod.ts.
// Upstream: pkg/registry/core/pod.

import { dnsLabel } from '../../../machinery/api/names.ts';
import { isFinished } from '../../../machinery/api/pods.ts';
import { pods } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { podPrinter } from '../printing/index.ts';
import type { Place } from '../validation/place.ts';
import { checkEphemeral, checkResize } from '../validation/pod-subresources.ts';
import { checkPodStatus, checkPodUpdate } from '../validation/pod-update.ts';
import { checkNewPod, checkPod } from '../validation/pod.ts';
import { defineKind } from './kind.ts';
import { withLabelKeys } from './pod-affinity.ts';
import { withEphemeral, withResources } from './pod-subresources.ts';
import { podQosClass } from './pod-qos.ts';
import { countSpec, firstGeneration, keepMeta, keepSpec }
  from './update-strategy.ts';

export const pod = defineKind<v1.Pod>({
  resource: pods,
  validation: {
    body: checkPod,
    create: checkNewPod,
    isMetaRepeated: true,
    update: checkPodUpdate,
    status: checkPodStatus,
    part: (object, old, at, part) => (part === 'resize'
      ? checkResized : checkEphemeral)(object, old, at),
  },
  printer: podPrinter,
  subresources: [
    'binding', 'ephemeralcontainers', 'eviction', 'exec', 'log', 'portforward',
    'resize', 'status',
  ],
  hasPlainStatus: true,
  selectableFields: [
    'spec.nodeName', 'spec.restartPolicy', 'spec.schedulerName',
    'spec.serviceAccountName', 'spec.hostNetwork', 'status.phase',
    'status.podIP', 'status.podIPs', 'status.nominatedNodeName',
  ],
  indexedField: 'spec.nodeName',
  prepareForCreate(object) {
    const conditions = gatedConditions(object);
    return firstGeneration({
      ...withLabelKeys(object),
      status: {
        phase: 'Pending',
        ...conditions && { conditions },
        qosClass: podQosClass(object.spec),
      },
    });
  },
  prepareForUpdate: (object, old) =>
    countSpec({ ...object, status: old.status }, old),
  prepareForStatusUpdate(object, old) {
    if (object.metadata === old.metadata) return keepSpec(object, old);
    const { metadata } = keepMeta(object, old, 'ownerReferences');
    return { ...old, metadata, status: object.status };
  },
  prepareForPart: (object, old, part) =>
    (part === 'resize' ? withResources : withEphemeral)(object, old),
  returnsDeleted: true,
  warningsOf: warnOfName,
  gracePeriodSeconds,
});

function checkResized(pod: v1.Pod, old: v1.Pod, at: Place): void {
  const qosClass = podQosClass(pod.spec);
  if (qosClass !== podQosClass(old.spec)) {
    at.at('spec').invalid(qosClass,
      'Pod QOS Class may not change as a result of resizing');
  }
  checkResize(pod, old, at);
}

function warnOfName({ metadata: { name } }: v1.Pod): readonly string[] {
  const wrong = dnsLabel(name);
  return wrong.length === 0 ? [] : ["metadata.name: this is used in the Pod's "
    + 'hostname, which can result in surprising behavior; a DNS label is '
    + `recommended: [${wrong.join(' ')}]`];
}

/** Returns the deletion grace period, which is 0 for a Pod that is unscheduled
 *  or has finished. */
function gracePeriodSeconds(object: v1.Pod, asked?: number): number {
  const { nodeName, terminationGracePeriodSeconds } = object.spec;
  if (!nodeName || isFinished(object)) return 0;
  const seconds = asked ?? terminationGracePeriodSeconds ?? 0;
  return seconds < 0 ? 1 : seconds;
}

/** Returns the initial PodScheduled=False condition for a Pod with scheduling
 *  gates. */
function gatedConditions(pod: v1.Pod): readonly v1.PodCondition[] | undefined {
  if ((pod.spec.schedulingGates ?? []).length === 0) return undefined;
  const message = 'Scheduling is blocked due to non-empty scheduling gates';
  return [{
    type: 'PodScheduled',
    status: 'False',
    lastProbeTime: null,
    lastTransitionTime: pod.metadata.creationTimestamp,
    reason: 'SchedulingGated',
    message,
  }];
}
