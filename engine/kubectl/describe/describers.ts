// Maps each resource type to its describer.
// Upstream: pkg/describe describerMap. The mapping matches kubectl's. Other
// types use the generic describer, which prints every field.

import * as resources from '../../machinery/api/resource.ts';
import type { Resource } from '../../machinery/api/resource.ts';
import { horizontalPodAutoscaler } from './autoscaler.ts';
import type { Describer } from './describer.ts';
import { genericDescriber } from './generic.ts';
import { cronJob, job } from './jobs.ts';
import { limitRange, namespace, resourceQuota } from './namespaces.ts';
import { networkPolicy } from './network-policy.ts';
import { node } from './nodes.ts';
import { pod } from './pods.ts';
import { role, roleBinding } from './rbac.ts';
import {
  endpoints, endpointSlice, ingress, ingressClass, service,
} from './services.ts';
import {
  configMap, podDisruptionBudget, priorityClass, secret, serviceAccount,
} from './config-and-policy.ts';
import {
  persistentVolume, persistentVolumeClaim, storageClass,
} from './storage.ts';
import {
  daemonSet, deployment, replicaSet, replicationController, statefulSet,
} from './workloads.ts';

const DESCRIBERS = new Map<Resource, Describer<never>>([
  [resources.configmaps, configMap],
  [resources.endpoints, endpoints],
  [resources.limitranges, limitRange],
  [resources.namespaces, namespace],
  [resources.nodes, node],
  [resources.persistentvolumeclaims, persistentVolumeClaim],
  [resources.persistentvolumes, persistentVolume],
  [resources.pods, pod],
  [resources.replicationcontrollers, replicationController],
  [resources.resourcequotas, resourceQuota],
  [resources.secrets, secret],
  [resources.serviceaccounts, serviceAccount],
  [resources.services, service],
  [resources.daemonsets, daemonSet],
  [resources.deployments, deployment],
  [resources.replicasets, replicaSet],
  [resources.statefulsets, statefulSet],
  [resources.horizontalpodautoscalers, horizontalPodAutoscaler],
  [resources.cronjobs, cronJob],
  [resources.jobs, job],
  [resources.endpointslices, endpointSlice],
  [resources.ingressclasses, ingressClass],
  [resources.ingresses, ingress],
  [resources.networkpolicies, networkPolicy],
  [resources.poddisruptionbudgets, podDisruptionBudget],
  [resources.clusterrolebindings, roleBinding],
  [resources.clusterroles, role],
  [resources.rolebindings, roleBinding],
  [resources.roles, role],
  [resources.priorityclasses, priorityClass],
  [resources.storageclasses, storageClass],
]);

export function describerFor(resource: Resource): Describer {
  const describer = DESCRIBERS.get(resource) ?? genericDescriber(resource);
  return describer as Describer;
}
