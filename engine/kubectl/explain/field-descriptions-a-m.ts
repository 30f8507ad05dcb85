// Fallback descriptions for `kubectl explain`, by field name (A to M). They
// apply when a field has no description specific to its type.

export const FIELD_WORDS_TO_M = `
$ref: Not allowed here.
$schema: Not allowed here.
accessModes: How many nodes may use it at once.
action: What is done then.
active: What runs now.
add: What it may do besides.
additionalItems: Not allowed here.
address: The address itself.
addresses: The addresses, all of one type.
addressType: Of which type the addresses are.
aggregationRule: Which other roles' rules this one gathers.
allocatedResources: What the node has set aside for it.
allocatedResourcesStatus: How the devices are that it was given.
allocatedResourceStatuses: How far the change of its size is.
allocateLoadBalancerNodePorts: With false, no node ports are taken for it.
allOf: It has to fit all of these.
allowed: Whether it may be done.
allowedTopologies: Where volumes may be made.
allowPrivilegeEscalation: Whether a process may get more rights than its
  parent.
allowVolumeExpansion: Whether claims may grow.
anyOf: It has to fit at least one of these.
apiGroup: The group of the type that is named here.
apiGroups: The groups of the types; '*' means all.
appArmorProfile: Which AppArmor rules it runs under.
appProtocol: What is spoken there: 'kubernetes.io/h2c'.
architecture: The processor: 'amd64'.
args: Replace the image's arguments.
audience: For whom the token is.
audiences: For whom the token is.
authenticated: Whether the token counts.
automountServiceAccountToken: With false, no token is put into containers.
availableReplicas: How many have been ready for minReadySeconds.
averageUtilization: Per cent of what the Pods request.
averageValue: The amount for each Pod.
awsElasticBlockStore: A disk in Amazon's cloud.
azureDisk: A disk in Microsoft's cloud.
azureFile: A folder in Microsoft's cloud.
backoffLimitPerIndex: How often each index may fail.
behavior: How fast it goes up and down.
bootID: Another one after each start of the machine.
capabilities: Which of root's rights it has.
capacity: How much there is.
categories: Words that mean it among others: 'all'.
cephfs: A folder of Ceph.
certificateChainPath: The file for the certificates.
cidr: A range of addresses: '10.0.0.0/8'.
cinder: A disk of OpenStack.
claimName: The PersistentVolumeClaim that is used.
claims: Devices that it uses, by the Pod's names for them.
clientConfig: How the webhook is reached.
clientIP: How a client's requests stay together.
clusterIPs: Its addresses within the cluster, one for each family.
clusterRoleSelectors: The labels of the roles whose rules are gathered.
clusterTrustBundle: Certificates of whom to trust.
collisionCount: How often a name was already taken.
command: Replaces the image's entrypoint.
completedIndexes: The indexes that have succeeded: '1,3-5'.
completionMode: Indexed gives each Pod a number of its own.
completionTime: When it succeeded.
conditions: What is so and what is not, by type.
conditionType: The condition that has to be True.
config: Not used any more.
configMap: Files from a ConfigMap.
configMapKeyRef: A key of a ConfigMap.
configMapRef: The ConfigMap.
configSource: Not used any more.
container: The container that counts.
containerID: The runtime's name for it.
containerName: The container that is meant.
containerResource: CPU or memory of one of the containers.
containerRuntimeVersion: The runtime and its version.
containers: The containers that use it.
controller: Who looks after such Ingresses.
controllerExpandSecretRef: The Secret for making it larger.
controllerPublishSecretRef: The Secret for bringing it to a node.
conversion: How objects get from one version to another.
conversionReviewVersions: The forms of request that the webhook knows.
count: How often it happened.
credentialBundlePath: The file for key and certificates together.
csi: A volume that a driver brings.
current: What was measured.
currentCPUUtilizationPercentage: How much CPU Pods use, in per cent of what they
  request.
currentHealthy: How many Pods are healthy now.
currentMetrics: What was measured, in the order of the metrics.
currentNumberScheduled: On how many of its nodes there is a Pod.
currentReplicas: How many are of the current version.
currentRevision: The version that Pods had before the update.
currentVolumeAttributesClassName: The class that it has now.
daemonEndpoints: Where the kubelet listens.
data: What is kept.
dataSource: What it begins with: a snapshot, or another claim.
dataSourceRef: The same, for any kind of source.
declaredFeatures: What the node says that it can do.
default: What counts if nothing is said.
defaultRequest: What is booked if nothing is said.
definitions: Not allowed here.
denied: Whether somebody has said no, which nobody can undo.
dependencies: Not allowed here.
deprecated: Whether who uses it is warned.
deprecatedCount: The same as series, for older clients.
deprecatedFirstTimestamp: The same as eventTime, for older clients.
deprecatedLastTimestamp: The same as series, for older clients.
deprecatedSource: The same as reportingController, for older clients.
deprecatedTopology: Where it is, in the older form.
deprecationWarning: What who uses it is told.
describedObject: The object that it is measured at.
description: What it is for.
desiredHealthy: How many Pods have to be healthy.
desiredNumberScheduled: How many nodes are to have a Pod.
desiredReplicas: How many Pods there should be.
devicePath: The device's path.
disruptedPods: Pods that may go, and are still seen.
divisor: The unit in which it is told.
dnsConfig: More settings for finding names.
downwardAPI: Files about the Pod itself.
driver: The driver's name.
drop: What it may not do: 'ALL'.
egress: Where the Pods may connect to.
emptyDir: An empty folder that lasts as long as the Pod.
enableServiceLinks: Whether Services are told in environment variables.
endpoints: Who answers, each with its addresses.
endPort: The last port, if a range is meant.
enum: The only values that are allowed.
env: Its environment variables.
envFrom: Whole ConfigMaps and Secrets that become environment variables.
ephemeral: A volume with a claim of its own, which goes with the Pod.
ephemeralContainers: Containers that were added for a look.
ephemeralContainerStatuses: How these containers are.
error: What went wrong.
evaluationError: What could not be looked at.
eventTime: When it first happened.
example: An example of a value.
except: Addresses of the range that are not meant.
exclusiveMaximum: Whether the maximum itself is too much.
exclusiveMinimum: Whether the minimum itself is too little.
exec: Runs a command in the container.
exitCodes: The exit codes that are meant.
expectedPods: How many Pods it counts.
expirationSeconds: How long the token counts.
extendedResourceClaimStatus: The claim that was made for its devices.
external: A number from outside of the cluster.
externalDocs: Where more can be read.
externalID: Not used any more.
externalIPs: More addresses at which it answers.
externalName: The name that it stands for outside of the cluster.
extra: What else is known of who asks.
failed: How many have failed.
failedIndexes: The indexes that have failed: '2,7'.
fc: A disk by Fibre Channel.
features: What the runtime can do.
fieldPath: The field's path.
fieldRef: A field of the Pod.
fieldsType: The form of fieldsV1.
fieldsV1: The fields themselves.
fileKeyRef: A variable in a file.
finalizers: Who has to let it go first.
finishedAt: When it ended.
flexVolume: A volume by a program on the node.
flocker: A volume of Flocker; not used any more.
format: A closer word for the type: 'date-time'.
forNodes: The nodes that best ask it.
forZones: The zones that best ask it.
from: Who may connect; anybody if nothing is said.
fsGroup: The group that owns the volumes' files.
fsGroupChangePolicy: When the files' group is set.
fsType: The file system: 'ext4'.
fullyLabeledReplicas: How many have all labels of the template.
gcePersistentDisk: A disk in Google's cloud.
gid: The number of its group.
gitRepo: A clone of a repository; not used any more.
glusterfs: A volume of Gluster; not used any more.
gmsaCredentialSpec: Only for Windows.
gmsaCredentialSpecName: Only for Windows.
group: The group of the type.
groups: The groups that the user is in.
grpc: Asks a health service by gRPC.
handler: The runtime's own name for it.
hard: The most that is allowed.
health: Whether it works.
healthCheckNodePort: The port that tells whether a node has Pods of it.
hints: Who best asks it.
host: The host's name.
hostAliases: More lines for /etc/hosts.
hostIP: The node's address.
hostIPC: Whether it shares memory with the node's processes.
hostIPs: The node's addresses.
hostname: The host's name.
hostnameOverride: The name that it has for itself.
hostnames: The names for the address.
hostPath: A file or folder of the node.
hostPID: Whether it sees the node's processes.
hostProcess: Only for Windows.
hosts: The names that are meant.
hostUsers: With false, root in it is nobody on the node.
http: The paths, and who answers each.
httpGet: Asks a web address.
httpHeaders: What is sent besides.
id: Not allowed here.
image: The image that is meant.
imageID: Which image exactly.
imagePullPolicy: When the image is pulled.
imagePullSecrets: With what images are pulled.
imageRef: Which image exactly.
images: The images that are on the node.
immutable: With true, its data never changes again.
incomplete: Whether there may be more.
ingress: Where it is reached from.
internalTrafficPolicy: Local keeps requests on the node that they come from.
ip: An address.
ipBlock: A range of addresses.
ipFamilies: IPv4, IPv6 or both.
ipFamilyPolicy: Whether it has addresses of both families.
ipMode: Whether requests arrive with this address.
iscsi: A disk by iSCSI.
items: What is in it.
jsonPath: Where the value is: '.spec.replicas'.
kernelVersion: The kernel's version.
key: The key that is meant.
keyPath: The file for the key.
keyType: Of which kind the key is.
kubeletVersion: The kubelet's version.
kubeProxyVersion: Not used any more.
labelSelector: The labels of what is meant.
labelSelectorPath: Where the selector is told: '.status.selector'.
lastObservedTime: When it last happened.
lastPhaseTransitionTime: When its phase last became another one.
lastProbeTime: When it was last looked at.
lastScaleTime: When it last changed the number of Pods.
lastScheduleTime: When a Job was last due.
lastSuccessfulTime: When a Job last succeeded.
lastTransitionTime: When the status last became another one.
lastUpdateTime: When it was last written.
level: The SELinux level.
lifecycle: What is done right after its start and before its end.
limits: The most that is allowed.
linux: As whom it runs, on Linux.
listKind: The kind of a list of them.
livenessProbe: If it fails, the container is ended.
loadBalancer: What the load balancer says of itself.
loadBalancerClass: Who looks after the load balancer.
loadBalancerIP: The address that is wished for.
loadBalancerSourceRanges: The addresses that are let in.
local: A disk or folder of one node.
localhostProfile: The file with the rules, on the node.
machineID: The machine's own id.
managedBy: Who looks after it, if not the cluster itself.
manager: Who set the fields.
manualSelector: Whether the selector is one's own.
matchExpressions: What labels have to be like; all of it counts.
matchLabelExpressions: What labels have to be like; all of it counts.
matchLabelKeys: Labels in which the others have to be like the Pod.
max: The most that is allowed.
maxExpirationSeconds: How long the certificate may count at most.
maxFailedIndexes: How many indexes may fail.
maximum: The largest number that is allowed.
maxItems: How many items there may be.
maxLength: How long the text may be.
maxLimitRequestRatio: How many times as much as it books something may use.
maxProperties: How many fields there may be.
maxReplicas: The most Pods that there may be.
maxSurge: How many there may be besides meanwhile.
maxUnavailable: How many may be missing meanwhile.
medium: Memory keeps it in memory.
message: A sentence for people.
messageExpression: The same, worked out.
metric: Which number it is.
metrics: What is measured. The one that asks for the most Pods counts.
min: The least that is allowed.
minAvailable: How many have to stay.
minDomains: How many places there have to be.
minimum: The smallest number that is allowed.
minItems: How many items there have to be.
minLength: How long the text has to be.
minProperties: How many fields there have to be.
minReadySeconds: How long a Pod has to be ready to count as available.
minReplicas: The fewest Pods that there may be. Default 1.
mismatchLabelKeys: Labels in which the others may not be like the Pod.
mode: Who may read and write the file, as in chmod.
modifyVolumeStatus: How far the change of its class is.
mountOptions: Options for mounting.
mountPath: Where it appears.
mountPropagation: Whether later mounts are seen on the other side.
multipleOf: The number has to be a multiple of this.
`;
