// The built-in kinds that the API server serves.
// Upstream: pkg/controlplane/instance.go, which installs the API groups.

export { configMap } from './config-map.ts';
export { controllerRevision } from './controller-revision.ts';
export { cronJob } from './cron-job.ts';
export { customResourceDefinition } from './custom-resource-definition.ts';
export { daemonSet } from './daemon-set.ts';
export { deployment } from './deployment.ts';
export { endpointSlice } from './endpoint-slice.ts';
export { endpoints } from './endpoints.ts';
export { event } from './event.ts';
export { eventsEvent } from './events-k8s-io-event.ts';
export { horizontalPodAutoscaler } from './horizontal-pod-autoscaler.ts';
export { oldAutoscaler } from './horizontal-pod-autoscaler-v1.ts';
export { ingress } from './ingress.ts';
export { ingressClass } from './ingress-class.ts';
export { job } from './job.ts';
export { lease } from './lease.ts';
export { limitRange } from './limit-range.ts';
export { nodeMetrics, podMetrics } from './metrics.ts';
export { namespace } from './namespace.ts';
export { networkPolicy } from './network-policy.ts';
export { node } from './node.ts';
export { persistentVolume } from './persistent-volume.ts';
export { persistentVolumeClaim } from './persistent-volume-claim.ts';
export { pod } from './pod.ts';
export { podDisruptionBudget } from './pod-disruption-budget.ts';
export { priorityClass } from './priority-class.ts';
export { replicaSet } from './replica-set.ts';
export { replicationController } from './replication-controller.ts';
export { resourceQuota } from './resource-quota.ts';
export { clusterRole, role } from './role.ts';
export { clusterRoleBinding, roleBinding } from './role-binding.ts';
export { runtimeClass } from './runtime-class.ts';
export { secret } from './secret.ts';
export { selfSubjectReview } from './self-subject-review.ts';
export { selfSubjectRulesReview } from './self-subject-rules-review.ts';
export { service } from './service.ts';
export { serviceAccount } from './service-account.ts';
export { statefulSet } from './stateful-set.ts';
export { storageClass } from './storage-class.ts';
export {
  localSubjectAccessReview, selfSubjectAccessReview, subjectAccessReview,
} from './subject-access-review.ts';
export { tokenReview } from './token-review.ts';
