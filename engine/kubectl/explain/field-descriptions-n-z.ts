// Fallback descriptions for `kubectl explain`, by field name (N to Z). They
// apply when a field has no description specific to its type.

export const FIELD_WORDS_FROM_N = `
name: The name of what is meant.
names: Its names.
nameservers: The addresses of more name servers.
namespaces: The namespaces that are meant.
namespaceSelector: The labels of the namespaces that are meant.
nfs: A folder of an NFS server.
nodeAffinity: Which nodes it wants.
nodeAffinityPolicy: Whether only nodes count that the Pod wants.
nodeAllocatableResourceClaimStatuses: Claims that take from the node's own.
nodeExpandSecretRef: The Secret for making it larger on a node.
nodeInfo: What kind of machine it is.
nodeName: The node that it is on.
nodePublishSecretRef: The Secret for mounting it into a Pod.
nodeSelector: The labels that a node has to have.
nodeSelectorTerms: One of these has to fit.
nodeStageSecretRef: The Secret for mounting it on a node.
nodeTaintsPolicy: Whether only nodes count whose taints the Pod bears.
nonResourceAttributes: The path that is asked about.
nonResourceRules: What may be done with paths.
nonResourceURLs: Paths that are no objects: '/healthz'.
not: It may not fit this.
nullable: Whether null is allowed.
number: The port's number.
numberAvailable: On how many nodes its Pod is available.
numberMisscheduled: On how many nodes there is a Pod that should not be.
numberReady: On how many nodes its Pod is ready.
numberUnavailable: On how many nodes its Pod is not available.
object: A number that another object has.
observedGeneration: The generation that this is about.
oneOf: It has to fit exactly one of these.
onExitCodes: The exit codes that it counts for.
onPodConditions: The conditions of a Pod that it counts for.
openAPIV3Schema: What objects may hold.
operatingSystem: 'linux'
operation: Apply or Update.
operator: How key and values belong together.
optionalOldSelf: Whether the rule counts for new objects, too.
options: More options for finding names.
ordinals: From which number on its Pods are counted.
os: The system that its containers need.
osImage: The system's name.
overhead: What the runtime itself needs for each Pod.
parameters: What only who looks after it understands.
partition: Pods with a smaller number keep the old version.
path: The path that is meant.
paths: Each path, and who answers it.
pattern: The regular expression that the text has to fit.
patternProperties: Not allowed here.
persistentVolumeClaim: The volume of a PersistentVolumeClaim.
persistentVolumeClaimRetentionPolicy: What becomes of the claims of its Pods.
persistentVolumeReclaimPolicy: What becomes of it when its claim is gone.
phase: How far it is, in one word.
photonPersistentDisk: A disk of Photon; not used any more.
plural: Its name in addresses: 'pods'.
podAffinity: Which Pods it wants to be near.
podAffinityTerm: The Pods that are meant.
podAntiAffinity: Which Pods it wants to be far from.
podCertificate: A key and a certificate for the Pod.
podCIDRs: The ranges from which its Pods get addresses.
podFailurePolicy: What is done when a Pod fails, by the reason.
podFixed: How much for each Pod.
podGroupName: The group that it belongs to.
podIPs: Its addresses, one for each family.
podReplacementPolicy: When a Pod that ends gets a successor.
pods: A number that each Pod has.
podSelector: The labels of the Pods that are meant.
policies: How many Pods may come or go in which time.
policyTypes: Whether it is about what comes in, what goes out, or both.
port: The port that is meant.
ports: The ports that are meant.
portworxVolume: A volume of Portworx.
preemptionPolicy: Never: it waits, and drives nobody away.
preference: What the node should be like.
preferredDuringSchedulingIgnoredDuringExecution: What would be good, each
  with its weight.
preferredHolder: Who is to hold it next.
prefix: Stands in front of each name.
preserveUnknownFields: Has to be false.
priority: 0 is always shown, more only with -o wide.
privileged: Whether it may do all that root may do on the node.
procMount: How much of /proc it sees.
projected: Files from several sources in one folder.
properties: The fields, each with its schema.
protocol: TCP, UDP or SCTP.
providerID: The cloud's own name for it.
publishNotReadyAddresses: Whether Pods that are not ready are told, too.
pullPolicy: When the image is pulled.
quobyte: A volume of Quobyte; not used any more.
rbd: A disk of Ceph.
readinessProbe: While it fails, no Service sends it requests.
readOnly: Whether it can only be read.
readOnlyRootFilesystem: Whether the image's own files can only be read.
ready: How many are ready.
readyReplicas: How many are ready.
reason: One word for programs.
reclaimPolicy: What becomes of a volume when its claim is gone.
recursiveReadOnly: Whether mounts within it can only be read, too.
recursiveReadOnlyMounts: Whether it can make mounts within others read-only.
reference: The image: 'example.com/files:1'.
regarding: The object that it is about.
related: Another object that has to do with it.
replicas: How many there are.
reportingComponent: Who says so.
reportingController: Who says so.
reportingInstance: Which one of them says so.
request: Which part of the claim is meant.
requestMappings: Which container has which device.
requestName: The request's name within the claim.
requests: What is booked.
required: The fields that must be there.
requiredDuringSchedulingIgnoredDuringExecution: What has to be so when it is
  placed.
resize: How far the change of its resources is.
resizePolicy: Whether new resources need a new start.
resource: The resource that is meant.
resourceAttributes: The action on objects that is asked about.
resourceClaimName: The ResourceClaim that is used.
resourceClaims: Devices that its containers can use.
resourceClaimStatuses: The claims that were made for it.
resourceClaimTemplateName: What its ResourceClaim is made after.
resourceFieldRef: What the container books, or may use.
resourceID: The device's own name.
resourceName: The resource that is meant.
resourceNames: The names of the objects; all if nothing is said.
resourceRules: What may be done with objects.
resources: The resources that are meant.
resourceVersion: The version that is meant.
restartPolicy: When it is started again.
restartPolicyRules: The same, by exit code.
revision: The version's number.
revisionHistoryLimit: How many old versions are kept.
role: The SELinux role.
roleRef: The role that they get.
rollingUpdate: How fast Pods are replaced, with the type RollingUpdate.
rule: What has to be true, in the Common Expression Language.
rules: The rules, each by itself.
runAsGroup: The number of the group that it runs as.
runAsNonRoot: Whether it may not run as root.
runAsUser: The number of the user that it runs as.
runAsUserName: Only for Windows.
running: It runs.
runtimeClassName: The RuntimeClass whose runtime runs it.
runtimeHandlers: The runtimes that the node has.
scale: How it is scaled.
scaleDown: How Pods go.
scaleIO: A volume of ScaleIO; not used any more.
scaleTargetRef: The object whose Pods it counts, such as a Deployment.
scaleUp: How Pods come.
scheduling: The nodes that have this runtime.
schedulingGroup: The Pods with which it is placed.
scheme: HTTP or HTTPS.
scope: Whether it is in a namespace.
scopeName: The scope that is meant.
scopeSelector: Which Pods count.
searches: Endings with which short names are tried.
seccompProfile: Which calls of the kernel it may use.
seconds: How many seconds.
secret: Files from a Secret.
secretKeyRef: A key of a Secret.
secretName: The Secret that is used.
secretRef: The Secret.
secrets: Secrets that belong to it.
securityContext: As whom it runs, and what it may do.
selectableFields: Fields by which lists can be narrowed.
selector: The labels of what is meant.
selectPolicy: Which of several policies counts: Max, Min or, for none, Disabled.
selfLink: Not used any more.
seLinuxChangePolicy: How the volumes' files get their SELinux label.
seLinuxOptions: Its SELinux label.
series: How often it came again, and when last.
server: The server's name or address.
service: The Service that is meant.
serviceAccount: The older name of serviceAccountName.
serviceAccountToken: A token of the Pod's ServiceAccount.
sessionAffinityConfig: How long a client's requests stay together.
setHostnameAsFQDN: Whether its host name is the whole one.
shareProcessNamespace: Whether its containers see each other's processes.
shortNames: Its names for people in a hurry: 'po'.
signal: The signal that ended it.
signerName: Who signs the certificates.
singular: Its name for one: 'pod'.
sizeBytes: How large it is.
sizeLimit: How much it may hold.
sleep: Waits.
sources: What the folder is made of.
specReplicasPath: Where the wanted number is told: '.spec.replicas'.
stabilizationWindowSeconds: How long back it looks for what was asked for
  before.
start: The first number.
startedAt: When it started.
startTime: When it was begun.
startupProbe: Until it succeeds, the other two wait.
statusReplicasPath: Where the present number is told: '.status.replicas'.
stdin: Whether it reads what somebody types.
stdinOnce: Whether it stops reading when the first one has gone.
stopSignal: The signal that asks it to end.
storageClassName: The StorageClass that it belongs to.
storageos: A volume of StorageOS; not used any more.
strategy: Which way is taken.
subdomain: The part of its whole name behind its own.
subjects: Who gets the role.
subPathExpr: The same as subPath, with variables: '$(POD_NAME)'.
subresource: The part of the object that is meant: 'status'.
subsets: Addresses and ports that belong together.
succeeded: How many have succeeded.
succeededCount: How many have to succeed.
succeededIndexes: Which indexes have to succeed.
successPolicy: When it has succeeded before all are done.
supplementalGroups: More groups that it runs in.
supplementalGroupsPolicy: Whether the image's own groups count, too.
swap: How much memory can be swapped.
sysctls: Settings of the kernel.
systemUUID: The machine's own id, from its maker.
target: What the number should be.
targetContainerName: The container whose processes it sees.
targetCPUUtilizationPercentage: How much CPU Pods should use, in per cent of
  what they request.
targetRef: The object behind the address.
targetVolumeAttributesClassName: The class that it is to have.
tcpSocket: Opens a connection.
terminated: It has ended.
terminating: How many are being ended.
terminatingReplicas: How many are being ended.
terminationGracePeriodSeconds: How long it has to end after this fails.
terminationMessagePath: The file whose text says why it ended.
terminationMessagePolicy: Whether the end of the log counts as such a text.
time: When it was so.
timeoutSeconds: How long it lasts.
timestamp: The end of the time in which it was measured.
title: Its title.
to: Whom they may connect to; anybody if nothing is said.
token: The token that is asked about.
tolerance: The share by which usage may miss its target.
tolerations: The taints that it bears.
topologyKey: The label that tells places apart.
trafficDistribution: Which Pods are asked first: those that are near.
tty: Whether it has a terminal.
type: Which of several it is, in one word.
uid: The id that it alone has.
unavailableReplicas: How many are still missing.
uncountedTerminatedPods: Pods that have ended, and are still to be counted.
unhealthyPodEvictionPolicy: When Pods that are not ready may be evicted.
uniqueItems: Has to be false.
updatedNumberScheduled: On how many nodes there is a Pod of the new version.
updatedReplicas: How many are of the new version.
updateRevision: The version that Pods get.
updateStrategy: How Pods come to a new version.
usage: How much of each resource is used.
used: How much is in use.
user: The user that is meant.
userAnnotations: What the signer is told besides.
userInfo: Who one is.
username: The user's name.
userNamespaces: Whether it can keep a Pod's users apart from the node's.
value: Its value.
values: The values that are meant.
verb: What is done: 'get'.
verbs: What may be done: 'get', 'list'; '*' means all.
version: The version of the type.
volumeAttributes: What only the driver understands.
volumeAttributesClassName: The class that says how fast it is, for example.
volumeClaimTemplate: What its claim is made after.
volumeDevices: Volumes that it gets as devices.
volumeHandle: The driver's own name for it.
volumeMode: Filesystem, or Block for a device.
volumeMounts: Where the Pod's volumes appear in it.
volumeName: The volume that is meant.
volumesAttached: The volumes that are there.
volumesInUse: The volumes that are in use.
volumeStatus: How the volume is.
vsphereVolume: A disk of vSphere.
waiting: It waits.
webhook: Who converts the objects.
whenDeleted: What becomes of them when the set is deleted.
whenScaled: What becomes of them when there are to be fewer Pods.
window: How long it was measured.
windowsOptions: Only for Windows.
workingDir: The folder in which its command starts.
x-kubernetes-embedded-resource: Whether it is a whole object.
x-kubernetes-int-or-string: Whether it is a number or a text.
x-kubernetes-list-map-keys: The fields that tell items apart.
x-kubernetes-list-type: How lists merge: atomic, set or map.
x-kubernetes-map-type: How maps merge: atomic or granular.
x-kubernetes-preserve-unknown-fields: Whether fields stay that nobody knows.
x-kubernetes-validations: Rules that it has to keep.
zone: The zone that it is in.
`;
