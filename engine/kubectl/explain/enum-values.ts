// The allowed values of enum fields, for `kubectl explain`.
// Upstream: the types that staging/src/k8s.io/api marks with +enum. The values
// match upstream's. A real API server publishes them, but this simulator keeps
// them in kubectl, with the field descriptions, so that they are loaded only
// when needed.

import type { Schema } from './schema.ts';

/** Each line lists fields, as `field` or `Type.field`, then their values. */
const TYPES = `
AppArmorProfile.type SeccompProfile.type: Localhost RuntimeDefault Unconfined
DaemonSetUpdateStrategy.type StatefulSetUpdateStrategy.type: OnDelete \
RollingUpdate
DeploymentStrategy.type: Recreate RollingUpdate
HostPathVolumeSource.type: "" BlockDevice CharDevice Directory \
DirectoryOrCreate File FileOrCreate Socket
ModifyVolumeStatus.status: InProgress Infeasible Pending
NamespaceStatus.phase: Active Terminating
NodeSelectorRequirement.operator: DoesNotExist Exists Gt In Lt NotIn
NodeStatus.phase: Pending Running Terminated
PersistentVolumeClaimStatus.phase: Bound Lost Pending
PersistentVolumeStatus.phase: Available Bound Failed Pending Released
PodFailurePolicyOnExitCodesRequirement.operator: In NotIn
PodFailurePolicyRule.action: Count FailIndex FailJob Ignore
PodSpec.restartPolicy: Always Never OnFailure
PodStatus.phase: Failed Pending Running Succeeded Unknown
ScopedResourceSelectorRequirement.operator: DoesNotExist Exists In NotIn
ServiceSpec.type: ClusterIP ExternalName LoadBalancer NodePort
Toleration.operator: Equal Exists Gt Lt
addressType: FQDN IPv4 IPv6
completionMode: Indexed NonIndexed
concurrencyPolicy: Allow Forbid Replace
dnsPolicy: ClusterFirst ClusterFirstWithHostNet Default None
effect: NoExecute NoSchedule PreferNoSchedule
externalTrafficPolicy internalTrafficPolicy: Cluster Local
fsGroupChangePolicy: Always OnRootMismatch
imagePullPolicy pullPolicy: Always IfNotPresent Never
ipFamilyPolicy: PreferDualStack RequireDualStack SingleStack
mountPropagation: Bidirectional HostToContainer None
nodeAffinityPolicy nodeTaintsPolicy: Honor Ignore
pathType: Exact ImplementationSpecific Prefix
persistentVolumeReclaimPolicy reclaimPolicy: Delete Recycle Retain
podManagementPolicy: OrderedReady Parallel
podReplacementPolicy: Failed TerminatingOrFailed
preemptionPolicy: Never PreemptLowerPriority
procMount: Default Unmasked
protocol: SCTP TCP UDP
qosClass: BestEffort Burstable Guaranteed
scheme: HTTP HTTPS
scopeName: BestEffort CrossNamespacePodAffinity NotBestEffort NotTerminating \
PriorityClass Terminating VolumeAttributesClass
sessionAffinity: ClientIP None
PodSecurityContext.supplementalGroupsPolicy: Merge Strict
terminationMessagePolicy: FallbackToLogsOnError File
unhealthyPodEvictionPolicy: AlwaysAllow IfHealthyBudget
volumeBindingMode: Immediate WaitForFirstConsumer
volumeMode: Block Filesystem
whenUnsatisfiable: DoNotSchedule ScheduleAnyway`;

const SIGNALS = 'ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE '
  + 'POLL PROF PWR QUIT RTMAX RTMIN SEGV STKFLT STOP SYS TERM TRAP TSTP TTIN '
  + 'TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ';
/** The number of real-time signals named SIGRTMAX-n and SIGRTMIN+n. */
const REAL_TIME = { 'RTMAX-': 14, 'RTMIN+': 15 };

function signals(): readonly string[] {
  const numbered = Object.entries(REAL_TIME).flatMap(([name, count]) =>
    Array.from({ length: count }, (_, i) => `${name}${i + 1}`));
  return [...SIGNALS.split(' '), ...numbered].map((name) => `SIG${name}`)
    .sort();
}

const values = new Map<string, readonly string[]>([['stopSignal', signals()]]);
for (const line of TYPES.trim().split('\n')) {
  const [fields = '', found = ''] = line.split(': ');
  for (const field of fields.split(' ')) values.set(field, found.split(' '));
}

/** Returns a field's allowed values, or an empty list if the field is not an
 *  enum. An allowed empty string is returned as a pair of quotes. `type` is ''
 *  for a custom resource, in which case the values come from the field's own
 *  schema. */
export function valuesOf(
  type: string,
  name: string,
  field: Schema,
): readonly string[] {
  if (type !== '') {
    return values.get(`${type}.${name}`) ?? values.get(name) ?? [];
  }
  return (field.enum ?? []).map((value) =>
    (value === '' ? '""' : String(value)));
}
