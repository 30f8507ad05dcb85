// Controllers of kinds that only manifests bring, as apiserver/kinds/further.ts
// has them. Upstream: cmd/kube-controller-manager/app/controllermanager.go.

import { groupResource, horizontalpodautoscalers }
  from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import type { Component } from '../../machinery/contract/component.ts';
import { cronJobController } from './cronjob/cronjob.ts';
import { daemonSetController } from './daemonset/daemonset.ts';
import { disruptionController } from './disruption/disruption.ts';
import { jobController } from './job/job.ts';
import { ttlAfterFinishedController } from './job/ttl.ts';
import { horizontalPodAutoscalerController } from
  './podautoscaler/index.ts';
import { replicationController } from './replication/replication.ts';
import { resourceQuotaController } from './quota/resource-quota.ts';
import { statefulSetController } from './statefulset/statefulset.ts';
import { persistentVolumeBinder } from './volume/binder.ts';
import { claimProtectionController, volumeProtectionController }
  from './volume/protection.ts';

/** By the names under which they write. `served`: as for `controllers`. */
export function furtherControllers(
  served: readonly Resource[],
): Readonly<Record<string, Component>> {
  return {
    'daemon-set-controller': daemonSetController,
    'replication-controller': replicationController,
    'statefulset-controller': statefulSetController,
    'job-controller': jobController,
    'cronjob-controller': cronJobController,
    'ttl-after-finished-controller': ttlAfterFinishedController,
    'disruption-controller': disruptionController,
    'resourcequota-controller': resourceQuotaController(served),
    'persistent-volume-binder': persistentVolumeBinder,
    'pvc-protection-controller': claimProtectionController,
    'pv-protection-controller': volumeProtectionController,
  };
}

/** Controllers that start with the first object of a kind: before, a cluster
 *  pays nothing for them. */
export const lateControllers = [{
  name: 'horizontal-pod-autoscaler',
  component: horizontalPodAutoscalerController,
  resource: groupResource(horizontalpodautoscalers),
}];
