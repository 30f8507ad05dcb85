// The well-known labels, annotations, taints and namespaces that several
// components share.
// Upstream: staging/src/k8s.io/api/core/v1 (well_known_labels.go,
// well_known_taints.go, annotation_key_constants.go), k8s.io/api/apps/v1 and
// pkg/controller/deployment/util/deployment_util.go. Same names.

// ---- labels of nodes ----

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';
export const REGION = 'topology.kubernetes.io/region';

// ---- taints of nodes ----

export const NOT_READY = 'node.kubernetes.io/not-ready';
export const UNREACHABLE = 'node.kubernetes.io/unreachable';
/** The taint on a cordoned node. */
export const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';
/** The taint on a new node that the cloud provider has not initialized yet. */
export const UNINITIALIZED = 'node.cloudprovider.kubernetes.io/uninitialized';
/** The taint on a node whose VM has been stopped. */
export const SHUTDOWN = 'node.cloudprovider.kubernetes.io/shutdown';

/** The namespace of the Leases that kubelets renew as their heartbeat. */
export const LEASE_NAMESPACE = 'kube-node-lease';

/** The label that names the Service that an EndpointSlice belongs to. */
export const SERVICE_NAME = 'kubernetes.io/service-name';

/** The annotation in which kubectl stores the last applied manifest. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

// ---- a Deployment's notes on its ReplicaSets ----

/** The label that distinguishes the Pods of different Pod templates. */
export const HASH_LABEL = 'pod-template-hash';
export const REVISION = 'deployment.kubernetes.io/revision';
/** The earlier revisions of a ReplicaSet that was reused, such as '1,3'. */
export const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history';
export const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas';
/** The Deployment's replicas plus maxSurge when the ReplicaSet was last
 *  scaled. */
export const MAX_REPLICAS = 'deployment.kubernetes.io/max-replicas';

/** The label that excludes a node from external load balancers. */
export const NO_BALANCERS =
  'node.kubernetes.io/exclude-from-external-load-balancers';
