// Descriptions of API types and their fields for `kubectl explain` (N to Z).
// Upstream: the comments in staging/src/k8s.io/api, which are more detailed.
// These descriptions were written for this project. Where engine/machinery/api
// also describes a type or field, the two texts match.

export const WORDS_FROM_N = `
Namespace: A room for names. Deleting it deletes all objects in it.
NamespaceStatus.phase: Active, or Terminating while it is being deleted.
NetworkPolicy: Which Pods may speak with which.
NetworkPolicySpec.podSelector: The Pods that the policy applies to. An empty
  selector matches all Pods in the namespace.
Node: A machine. \`spec\` is what is asked of it, \`status\` what its kubelet
  tells.
NodeAffinity: Which nodes a Pod wants.
NodeAffinity.preferredDuringSchedulingIgnoredDuringExecution: Nodes that fit
  more of this are better.
NodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: The node must fit
  this. It is looked at when the Pod is placed, and not afterwards.
NodeCondition: One fact about a node.
NodeCondition.lastHeartbeatTime: When the kubelet last wrote it. That is
  seldom: its Lease tells more often that it lives.
NodeCondition.lastTransitionTime: When the status last became another one.
NodeCondition.message: A sentence for people.
NodeCondition.reason: One word for programs: 'KubeletReady'.
NodeCondition.type: What it is about: 'Ready'.
NodeDaemonEndpoints.kubeletEndpoint: Where logs and exec are asked for.
NodeMetrics: What a node uses.
NodeSelector: Chooses nodes: at least one of its terms must fit.
NodeSelectorRequirement: One demand on a label.
NodeSelectorRequirement.operator: In, NotIn, Exists, DoesNotExist, Gt or Lt.
NodeSelectorTerm: All that it asks must hold. One that asks nothing fits no
  node.
NodeSelectorTerm.matchExpressions: About the node's labels.
NodeSelectorTerm.matchFields: About the node's \`metadata.name\`.
NodeSpec: What is asked of a node.
NodeSpec.podCIDR: The range of this node's Pods' addresses.
NodeSpec.taints: What keeps Pods away that do not tolerate it.
NodeSpec.unschedulable: Whether it is cordoned: it takes no new Pods.
NodeStatus: What is known of a node. Its kubelet writes it; if that is silent,
  the node controller does.
NodeStatus.addresses: Its addresses and its host name.
NodeStatus.allocatable: What Pods may book: the capacity without the system's
  share.
NodeStatus.capacity: What the machine has.
NodeStatus.conditions: Ready, MemoryPressure, DiskPressure, PIDPressure.
NonResourceAttributes: Describes a request for a non-resource URL, such as
  /healthz.
ObjectMeta: What an object is called, and what the server notes about it.
ObjectMeta.annotations: Texts that nobody selects by, together at most 256
  KiB.
ObjectMeta.creationTimestamp: When the server made it.
ObjectMeta.deletionGracePeriodSeconds: How long it has for its end.
ObjectMeta.deletionTimestamp: Present once somebody has deleted the object:
  when it may be gone. Until then it is still there.
ObjectMeta.finalizers: Who has still to do something before the object may go.
  While there are any, a delete only marks it.
ObjectMeta.generateName: Sent instead of a name: the server appends five
  random characters to it.
ObjectMeta.generation: Counts the changes of the spec, and a Pod's deletion,
  for kinds that keep it.
ObjectMeta.labels: Short texts that selectors find it by.
ObjectMeta.managedFields: Who has set which field. The API server of this
  course keeps it from the first server-side apply on.
ObjectMeta.name: Unique within its kind and namespace.
ObjectMeta.namespace: Absent for what lives in no namespace, such as a Node.
ObjectMeta.ownerReferences: Objects that it belongs to. Once all of them are
  gone, it is deleted.
ObjectMeta.resourceVersion: Another one after every change. An update that
  carries an old one fails with Conflict.
ObjectMeta.uid: Tells this object from another one that had its name before.
  It is never used twice.
ObjectReference: Points to another object.
ObjectReference.fieldPath: A part of it: 'spec.containers{web}'.
Overhead: The resources that a Pod of this class uses in addition to its
  containers.
OwnerReference: One object that another one belongs to.
OwnerReference.blockOwnerDeletion: Whether a foreground deletion of the owner
  waits for this object.
OwnerReference.controller: Whether this owner manages the object; at most one
  does.
PersistentVolume: A piece of storage that can be bound to one
  PersistentVolumeClaim.
PersistentVolumeClaim: Asks for storage that outlives Pods.
PersistentVolumeClaimSpec.accessModes: ReadWriteOnce, ReadOnlyMany,
  ReadWriteMany or ReadWriteOncePod.
PersistentVolumeClaimSpec.resources: How much storage is asked for.
PersistentVolumeClaimSpec.storageClassName: The sort of storage. Absent: the
  default one.
PersistentVolumeClaimSpec.volumeName: The volume that it has got.
PersistentVolumeSpec.claimRef: The claim that the volume is bound to or reserved
  for.
Pod: Containers that run together on one node. \`spec\` is what somebody asked
  for, \`status\` what became of it.
PodAffinity: Which Pods it wants to be near.
PodAffinityTerm: Some Pods, and what near means: on nodes with the same value
  of the label \`topologyKey\`.
PodAntiAffinity: Which Pods it wants to be far from.
PodCondition: One fact about a Pod.
PodCondition.lastTransitionTime: When the status last became another one.
PodCondition.message: A sentence for people.
PodCondition.reason: One word for programs: 'Unschedulable'.
PodCondition.type: What it is about: 'Ready', 'PodScheduled',
  'DisruptionTarget'.
PodDisruptionBudget: Keeps evictions from taking too many of its Pods at once.
PodDisruptionBudgetStatus.disruptionsAllowed: How many more may be evicted
  now.
PodMetrics: What a Pod uses.
PodMetrics.containers: What each container uses.
PodSpec: What runs, with what, and where it may.
PodSpec.activeDeadlineSeconds: After so long the Pod fails, counted from its
  start.
PodSpec.affinity: Which nodes and which other Pods it wants to be near.
PodSpec.containers: Run at the same time; at least one.
PodSpec.dnsPolicy: Where its containers look up names. Default ClusterFirst.
PodSpec.hostNetwork: Whether it uses the node's own addresses and ports.
PodSpec.imagePullSecrets: Secrets with which its images are pulled.
PodSpec.initContainers: Run one after the other before the containers start.
PodSpec.nodeName: The node that it runs on. Set once, by the binding; absent
  while it waits for a node.
PodSpec.nodeSelector: Labels that the node must have.
PodSpec.overhead: Booked beside the containers' requests.
PodSpec.priority: Higher goes first. Filled in from the PriorityClass.
PodSpec.priorityClassName: The PriorityClass that says how urgent it is.
PodSpec.readinessGates: Further conditions that must be True for the Pod to be
  Ready.
PodSpec.resources: For the Pod as a whole; overrides the sum of the
  containers.
PodSpec.restartPolicy: When a container that has ended is started again.
  Default Always.
PodSpec.schedulerName: Which scheduler is to find a node. Default
  default-scheduler.
PodSpec.schedulingGates: The scheduler leaves the Pod alone while there are
  any.
PodSpec.securityContext: As whom its containers run, unless they say
  otherwise.
PodSpec.serviceAccountName: Who the Pod is to the API server. Default default.
PodSpec.terminationGracePeriodSeconds: How long the containers have between
  being asked to end (SIGTERM) and being killed. Default 30.
PodSpec.tolerations: Taints that do not keep it away.
PodSpec.topologySpreadConstraints: How evenly it is spread with its like over
  nodes or zones.
PodSpec.volumes: Folders that its containers can mount.
PodStatus: What became of a Pod, mostly as its kubelet tells.
PodStatus.conditions: PodScheduled, Initialized, ContainersReady, Ready and
  others.
PodStatus.containerStatuses: How each container is, by name.
PodStatus.hostIP: The address of its node.
PodStatus.initContainerStatuses: How each init container is, by name.
PodStatus.message: Why it is in this phase, as a sentence.
PodStatus.nominatedNodeName: The node on which room is being made by
  preemption.
PodStatus.phase: Where the Pod is in its life: a summary. The conditions are
  the facts.
PodStatus.podIP: The Pod's own address.
PodStatus.qosClass: Follows from the requests and limits of the containers.
PodStatus.reason: Why it is in this phase, as one word: 'Evicted'.
PodStatus.startTime: When the kubelet first saw the Pod.
PodTemplateSpec: What a controller makes its Pods from.
PolicyRule.nonResourceURLs: URL paths that are not API objects, such as
  '/healthz'.
PolicyRule.verbs: The allowed verbs, such as 'get' or 'list', or '*' for all.
PreferredSchedulingTerm: A wish, and how much it counts.
PreferredSchedulingTerm.weight: 1 to 100.
PriorityClass: How important a Pod is.
PriorityClass.globalDefault: For Pods that name no class.
PriorityClass.value: Higher goes first, and may push lower ones off a node.
Probe: One of exec, httpGet, tcpSocket and grpc, every so many seconds.
Probe.exec: Well if the command ends with 0.
Probe.failureThreshold: Failures in a row before it counts. Default 3.
Probe.httpGet: Well if the answer's status is 200 to 399.
Probe.initialDelaySeconds: How long after the container's start it begins.
Probe.periodSeconds: Default 10.
Probe.successThreshold: Successes in a row before it counts. Default 1.
Probe.tcpSocket: Well if the port takes a connection.
Probe.timeoutSeconds: Default 1.
ReplicaSet: Keeps so many Pods of one template.
ReplicaSetSpec.replicas: How many Pods there are to be. Default 1.
ReplicaSetSpec.selector: Its Pods; the template's labels must fit.
ReplicaSetSpec.template: What each Pod is made from.
ReplicaSetStatus.replicas: How many Pods there are.
ReplicationController: Maintains a fixed number of Pods from one template,
  without rollouts.
ReplicationControllerSpec.replicas: How many Pods there are to be. Default 1.
ReplicationControllerSpec.selector: The labels that select its Pods. Defaults to
  the template's labels.
ReplicationControllerSpec.template: What each Pod is made from.
ReplicationControllerStatus.replicas: How many Pods there are.
ResourceAttributes: Describes an action on API objects that is to be authorized.
ResourceAttributes.namespace: '' means all namespaces, or none for a
  cluster-scoped resource.
ResourceMetricSource.name: 'cpu' or 'memory'.
ResourceQuota: Limits the total resource usage of a namespace.
ResourceQuotaSpec.scopes: If set, the quota counts only the Pods that match all
  of these scopes.
ResourceRequirements: How much of what.
ResourceRequirements.limits: The most that the container may use.
ResourceRequirements.requests: What is booked for it on the node, whether it
  uses it or not.
Role: A set of permissions within one namespace.
RoleBinding: Grants a role to subjects within one namespace.
RollingUpdateDeployment.maxSurge: How many Pods there may be too many
  meanwhile, as a number or as '25%'.
RollingUpdateDeployment.maxUnavailable: How many Pods may be missing
  meanwhile, as a number or as '25%'.
RuntimeClass: Selects the container runtime handler that runs a Pod.
Scheduling: Restricts Pods to the nodes that support the handler.
Secret: As a ConfigMap, for what not everybody may read.
Secret.data: Base64.
Secret.stringData: Plain text that the server adds to data; never read back.
Secret.type: What it is for: Opaque, kubernetes.io/tls and others.
SelfSubjectAccessReview: Asks whether the caller may perform an action.
SelfSubjectReview: Asks the API server which user it authenticates the caller
  as.
SelfSubjectRulesReview: Lists everything that the caller may do in a namespace.
Service: One address for all Pods that a selector finds.
ServiceAccount: Who a Pod is to the API server.
ServicePort: A port of the Service, and where it leads.
ServicePort.nodePort: The port on every node.
ServicePort.port: The port that clients use.
ServicePort.targetPort: The port of the Pods, by number or by name. Default:
  the same as \`port\`.
ServiceSpec: Which Pods, and under which address.
ServiceSpec.clusterIP: Its address within the cluster; 'None' for a headless
  Service, which has none.
ServiceSpec.externalTrafficPolicy: Whether requests from outside may go on to
  another node: Cluster or Local.
ServiceSpec.ports: The ports that it listens on.
ServiceSpec.selector: Labels of the Pods that stand behind it.
ServiceSpec.sessionAffinity: ClientIP leads each client to the same Pod again.
ServiceSpec.type: ClusterIP, NodePort, LoadBalancer or ExternalName.
StatefulSet: Keeps Pods that each have a name and storage of their own.
StatefulSetSpec.podManagementPolicy: OrderedReady starts one Pod after the
  other, Parallel all at once.
StatefulSetSpec.replicas: How many Pods there are to be. Default 1.
StatefulSetSpec.serviceName: The Service through which each Pod has a name of
  its own.
StatefulSetSpec.template: What each Pod is made from.
StatefulSetSpec.volumeClaimTemplates: Storage that each Pod gets, and finds
  again.
StorageClass: A class of storage that a claim can request by name.
StorageClass.provisioner: The provisioner that creates volumes of this class.
StorageClass.volumeBindingMode: 'Immediate', or 'WaitForFirstConsumer' to bind
  only after a node has been chosen for the Pod.
SubjectAccessReview: Asks whether a given user may perform an action.
Taint: Keeps Pods away from a node unless they tolerate it.
Taint.effect: What it does to Pods that do not tolerate it.
Taint.key: 'node.kubernetes.io/unreachable'
Taint.timeAdded: When it was put there.
TokenReview: Asks the API server which user a token belongs to.
TokenReviewSpec.audiences: The token is valid only if it was issued for one of
  these audiences.
Toleration: Lets a Pod onto nodes with a taint, and stay there.
Toleration.effect: The taint's effect. Absent: every effect.
Toleration.key: The taint's key. Absent with Exists: every taint.
Toleration.operator: Equal (default) compares the value, too. Exists does not.
Toleration.tolerationSeconds: How long the Pod stays on after a NoExecute
  taint has come. Absent: for ever.
Toleration.value: The taint's value, for Equal.
TopologySpreadConstraint: How evenly Pods are to be spread over zones, nodes
  ….
TopologySpreadConstraint.maxSkew: Most Pods that a domain may have more than
  the emptiest one.
TopologySpreadConstraint.whenUnsatisfiable: DoNotSchedule or ScheduleAnyway.
UserInfo: The identity of an authenticated user.
ValidationRule: A rule in the Common Expression Language.
Volume: One source beside the name; without any it is an emptyDir.
VolumeMount: Where a volume appears in a container.
VolumeMount.mountPath: The folder in the container.
VolumeMount.name: Which of the Pod's volumes.
VolumeMount.readOnly: Whether nothing can be written to it.
VolumeMount.subPath: A folder or file within the volume, instead of all of it.
VolumeNodeAffinity: Restricts which nodes can access the volume.
WeightedPodAffinityTerm.weight: 1 to 100.
`;
