// Descriptions of API types and their fields for `kubectl explain` (A to M).
// Upstream: the comments in staging/src/k8s.io/api, which are more detailed.
// These descriptions were written for this project. Where engine/machinery/api
// also describes a type or field, the two texts match.

export const WORDS_TO_M = `
Affinity: What a Pod wants to be near, and what far from.
ClusterRole: A set of permissions that can apply in any namespace, and to
  cluster-scoped resources.
ClusterRoleBinding: Grants a ClusterRole to subjects across the whole cluster.
Condition: The conditions of newer kinds; older kinds have types of their own.
Condition.lastTransitionTime: When the status last became another one.
Condition.message: A sentence for people.
Condition.reason: One word for programs.
Condition.type: What it is about: 'Ready'.
ConfigMap: Settings for containers: texts by name.
ConfigMap.binaryData: The same for what is no text, in Base64.
ConfigMap.data: The settings, each text by its name.
ConfigMap.immutable: With true, its data never changes again.
Container: One container of a Pod.
Container.args: Replace the image's arguments.
Container.command: Replaces the image's entrypoint.
Container.env: Its environment variables.
Container.envFrom: Whole ConfigMaps and Secrets that become environment
  variables.
Container.image: 'nginx:1.29'
Container.imagePullPolicy: When the image is pulled: Always, IfNotPresent or
  Never.
Container.lifecycle: What is done right after its start and before its end.
Container.livenessProbe: If it fails, the container is ended, and started
  again if the restart policy says so.
Container.name: Unique within the Pod.
Container.ports: Ports that it listens on. Services and probes can call them
  by their names.
Container.readinessProbe: While it fails, no Service sends it requests.
Container.resources: What it books, and what it may use at most.
Container.restartPolicy: Always makes an init container a sidecar.
Container.securityContext: As whom it runs, and what it may do.
Container.startupProbe: Until it succeeds, the other two wait.
Container.volumeMounts: Where the Pod's volumes appear in it.
Container.workingDir: The folder in which its command starts.
ContainerPort: A port of a container.
ContainerPort.containerPort: The port that the container listens on.
ContainerPort.hostPort: A port that is taken from the node itself.
ContainerState: How a container is: one of the three. With none of them it
  waits.
ContainerStateRunning: It runs.
ContainerStateTerminated: It has ended.
ContainerStateTerminated.exitCode: 0 if all went well.
ContainerStateTerminated.reason: 'Completed', 'Error', 'OOMKilled'.
ContainerStateWaiting: It has not started yet, or not again.
ContainerStateWaiting.reason: 'ContainerCreating', 'ImagePullBackOff',
  'CrashLoopBackOff'.
ContainerStatus: How one container is.
ContainerStatus.lastState: How it ended the time before.
ContainerStatus.ready: What the last readiness probe said.
ContainerStatus.restartCount: How often it was started again.
ContainerStatus.started: Whether the startup probe has succeeded.
ContainerStatus.state: How it is now.
ControllerRevision: One version of the template of a StatefulSet or a
  DaemonSet, the present one included.
CronJob: Makes a Job whenever its schedule says so.
CronJobSpec.concurrencyPolicy: What happens if the last Job still runs: Allow,
  Forbid or Replace.
CronJobSpec.failedJobsHistoryLimit: How many failed Jobs are kept. Default 1.
CronJobSpec.jobTemplate: What each Job is made from.
CronJobSpec.schedule: When, in the five fields of cron: minute, hour, day,
  month and weekday.
CronJobSpec.startingDeadlineSeconds: How late a Job may start. After that it
  is left out.
CronJobSpec.successfulJobsHistoryLimit: How many Jobs are kept that went well.
  Default 3.
CronJobSpec.suspend: No new Jobs while it is set.
CronJobSpec.timeZone: The zone of the schedule, such as Europe/Berlin.
CustomResourceDefinition: A kind that the cluster serves besides.
CustomResourceDefinitionSpec.group: The kind's own group, a domain with a dot.
CustomResourceDefinitionSpec.names: What the kind is called.
CustomResourceDefinitionSpec.scope: Namespaced, or Cluster.
CustomResourceDefinitionSpec.versions: The forms in which objects are served.
CustomResourceDefinitionStatus.acceptedNames: The names that were free.
CustomResourceDefinitionStatus.conditions: Null until the first condition is
  set.
CustomResourceDefinitionStatus.storedVersions: All versions in which objects may
  have been stored.
CustomResourceDefinitionVersion.additionalPrinterColumns: What kubectl get
  shows.
CustomResourceDefinitionVersion.schema: What fields objects have.
CustomResourceDefinitionVersion.served: Whether requests may ask for it.
CustomResourceDefinitionVersion.storage: Whether objects are stored in this
  version. True for exactly one version.
CustomResourceDefinitionVersion.subresources: Whether status and scale are
  written apart.
CustomResourceSubresourceScale: The JSON paths of the custom resource's fields
  that back its scale subresource.
DaemonEndpoint.Port: In capitals, as upstream has it.
DaemonSet: Keeps one Pod on every fitting node.
DaemonSetSpec.selector: Its Pods; the template's labels must fit.
DaemonSetSpec.template: What each Pod is made from.
DaemonSetSpec.updateStrategy: How Pods of an older template are replaced.
Deployment: Brings Pods from one version to the next. It makes a ReplicaSet
  for each version of its template.
DeploymentSpec.minReadySeconds: How long a Pod must be Ready before it counts
  as available.
DeploymentSpec.paused: No roll-out while it is set; scaling goes on.
DeploymentSpec.progressDeadlineSeconds: After so long without progress a
  roll-out counts as failed. Default 600.
DeploymentSpec.replicas: How many Pods there are to be. Default 1.
DeploymentSpec.revisionHistoryLimit: How many old ReplicaSets are kept to go
  back to. Default 10.
DeploymentSpec.selector: Its Pods; the template's labels must fit.
DeploymentSpec.strategy: How Pods of an older version are replaced.
DeploymentSpec.template: What each Pod is made from.
DeploymentStatus.collisionCount: Makes another hash when a name is taken by
  another template.
DeploymentStrategy.type: RollingUpdate (default) or Recreate.
EmptyDirVolumeSource: An empty folder that goes with the Pod.
Endpoint: One Pod behind a Service.
Endpoint.targetRef: The Pod.
EndpointConditions.ready: Whether it takes requests.
EndpointConditions.serving: The same, but it stays true for a Pod that is
  being deleted and still answers.
EndpointConditions.terminating: Whether the Pod is being deleted.
EndpointSlice: Some of the addresses behind a Service; a large Service has
  several.
EndpointSubset.addresses: Pods that take requests.
EndpointSubset.notReadyAddresses: Pods that are not Ready.
Endpoints: The addresses behind a Service, in the older form. EndpointSlices
  have replaced it.
EnvVar.name: What the variable is called.
EnvVar.value: Its text. $(NAME) stands for the value of a variable above it.
EnvVar.valueFrom: Where the value is looked up instead.
EphemeralContainer: A container for debugging, added to a running Pod.
Event: A short note about an object, for people: what \`kubectl describe\`
  shows. \`ctx.client.events\` writes them.
Event.count: How often it happened.
Event.firstTimestamp: When it first happened.
Event.involvedObject: The object that it is about.
Event.lastTimestamp: When it last happened.
Event.message: A sentence for people.
Event.note: The message.
Event.reason: One word for programs: 'FailedScheduling'.
Event.source: Who wrote it.
Event.type: Normal, or Warning if somebody should look.
EventSeries.count: How often it happened.
EventSource: Who wrote an Event.
EventSource.component: 'kubelet'
EventSource.host: The node that it runs on.
HorizontalPodAutoscaler: Scales a workload's replicas according to its Pods'
  metrics.
HorizontalPodAutoscalerStatus.currentReplicas: How many Pods there are.
HPAScalingPolicy.periodSeconds: The time in which no more may come or go.
HPAScalingPolicy.type: 'Pods' or 'Percent'.
HTTPGetAction.path: What is asked for.
HTTPGetAction.port: The port that is asked, by number or by name.
HTTPIngressPath.backend: Which Service answers.
HTTPIngressPath.pathType: Exact, Prefix or ImplementationSpecific.
Ingress: Leads requests from outside to Services, by host and path.
IngressClass: Names the controller that implements the Ingresses of this class.
IngressSpec.defaultBackend: The backend for requests that match no rule.
IngressSpec.ingressClassName: Who looks after it.
IngressSpec.rules: Which requests go where.
IngressSpec.tls: Which hosts are served with which certificate.
JSONSchemaProps.additionalProperties: \`true\` or an empty schema allows any
  additional property.
Job: Runs Pods until so many of them have ended well.
JobSpec.activeDeadlineSeconds: After so long the Job fails, and its Pods are
  ended.
JobSpec.backoffLimit: Failed Pods before the Job fails. Default 6.
JobSpec.completions: How many Pods have to end well. Default 1.
JobSpec.parallelism: How many Pods run at the same time. Default 1.
JobSpec.suspend: No Pods while it is set.
JobSpec.template: What each Pod is made from. Its restart policy is Never or
  OnFailure.
JobSpec.ttlSecondsAfterFinished: How long the Job is kept after its end.
  Absent: for ever.
LabelSelector: Chooses objects by their labels. All that it asks must hold;
  one that asks nothing chooses all.
LabelSelector.matchLabels: Labels that must be there with exactly these
  values.
LabelSelectorRequirement: One demand on a label.
LabelSelectorRequirement.operator: In, NotIn, Exists or DoesNotExist.
LabelSelectorRequirement.values: For In and NotIn.
Lease: Says who holds something, and until when. Each node renews one as its
  heartbeat; of several replicas the one that holds it leads.
LeaseSpec: Who holds it, and since when.
LeaseSpec.acquireTime: When this holder took it.
LeaseSpec.holderIdentity: The name of the holder: a node, or a replica.
LeaseSpec.leaseDurationSeconds: How long other replicas wait after the last
  renewal before they take it. The node controller does not look at it.
LeaseSpec.leaseTransitions: How often the holder changed.
LeaseSpec.renewTime: When the holder last renewed it, by the holder's own
  clock.
Lifecycle.postStart: Runs beside the entrypoint.
Lifecycle.preStop: Runs before SIGTERM, within the grace period.
LifecycleHandler: One of exec, httpGet, tcpSocket and sleep.
LimitRange: Sets resource limits and defaults for each Pod, container or claim.
LocalObjectReference: Points to an object of the same namespace.
LocalSubjectAccessReview: A SubjectAccessReview limited to one namespace, for
  callers whose permissions cover only that namespace.
LocalVolumeSource: A disk or directory on one node.
apiVersion: The group and version of the API that the object is written for.
defaultMode: Who may read and write the files, as in chmod.
kind: What the object is, in one word.
metadata: Its name, its namespace, its labels and what the server notes about
  it.
MetricSpec.resource: CPU or memory of all containers.
MetricStatus.resource: CPU or memory of all containers.
MetricTarget.type: 'Utilization', 'Value' or 'AverageValue'.
namespace: The namespace of what is named here.
optional: Whether it may be missing.
spec: What somebody wants it to be like.
status: What it is like, as those say who look after it.
`;
