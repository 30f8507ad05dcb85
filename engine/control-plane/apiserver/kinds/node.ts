// The Node kind: a machine in the cluster.
// Upstream: pkg/registry/core/node, ValidateNode of pkg/apis/core/validation
// and printNode. The behavior matches upstream's for the fields that are
// simulated.

import type { Millis } from '../../../kernel/time.ts';
import { readyStatus } from '../../../machinery/api/conditions.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { nodes } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { age, columns, NONE } from '../printing/index.ts';
import type { Cell } from '../printing/index.ts';
import { checkRange } from '../validation/address.ts';
import { isRepeated, isSet } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkTaints } from '../validation/placement.ts';
import { checkQuantity } from '../validation/resources.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

const ROLE_PREFIX = 'node-role.kubernetes.io/';
const ROLE_LABEL = 'kubernetes.io/role';

export const node = defineKind<v1.Node>({
  resource: nodes,
  // Nodes were once called minions, and their etcd prefix still uses that name.
  prefix: '/registry/minions/',
  structs: `
Node: metadata !ObjectMeta, spec !NodeSpec, status !NodeStatus
NodeSpec: podCIDR string, podCIDRs []string@, providerID string,
  unschedulable bool, taints []Taint, configSource *any, externalID string
Taint: key !string, value string, effect !TaintEffect, timeAdded *time
NodeStatus: capacity {}quantity, allocatable {}quantity, phase NodePhase,
  conditions []NodeCondition@type, addresses []NodeAddress@type,
  daemonEndpoints !NodeDaemonEndpoints, nodeInfo !NodeSystemInfo,
  images []ContainerImage, volumesInUse []UniqueVolumeName,
  volumesAttached []AttachedVolume, config *any,
  runtimeHandlers []NodeRuntimeHandler, features *NodeFeatures,
  declaredFeatures []string
NodeCondition: type !NodeConditionType, status !ConditionStatus,
  lastHeartbeatTime !time, lastTransitionTime !time, reason string,
  message string
NodeAddress: type !NodeAddressType, address !string
NodeDaemonEndpoints: kubeletEndpoint !DaemonEndpoint
DaemonEndpoint: Port !int32
NodeSystemInfo: machineID !string, systemUUID !string, bootID !string,
  kernelVersion !string, osImage !string, containerRuntimeVersion !string,
  kubeletVersion !string, kubeProxyVersion !string, operatingSystem !string,
  architecture !string, swap *NodeSwapStatus
NodeSwapStatus: capacity *int64
ContainerImage: names ![]string, sizeBytes int64
AttachedVolume: name !UniqueVolumeName, devicePath !string
NodeRuntimeHandler: name !string, features *NodeRuntimeHandlerFeatures
NodeRuntimeHandlerFeatures: recursiveReadOnlyMounts *bool, userNamespaces *bool
NodeFeatures: supplementalGroupsPolicy *bool
`,
  defaulting: {
    fields: {
      // Upstream's conversion keeps podCIDR and podCIDRs in sync.
      NodeSpec: ({ podCIDR, podCIDRs }: v1.NodeSpec) => ({
        podCIDR: podCIDRs?.[0], podCIDRs: podCIDR ? [podCIDR] : undefined,
      }),
      NodeStatus: ({ capacity }: v1.NodeStatus) =>
        ({ allocatable: capacity }),
    },
  },
  validation: {
    create: checkNode, update: checkNodeUpdate, status: checkNodeUpdate,
  },
  printer: {
    columns: columns(
      'Name', 'Status', 'Roles', 'Age', 'Version', 'Internal-IP+',
      'External-IP+', 'OS-Image+', 'Kernel-Version+', 'Container-Runtime+',
    ),
    cells: nodeCells,
  },
  subresources: ['status'],
  selectableFields: ['spec.unschedulable'],
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: keepSpec,
});

function checkPodCIDRs({ spec }: v1.Node, at: Place): void {
  at.at('spec').at('podCIDRs').each(spec.podCIDRs, checkRange);
}

function checkNode(node: v1.Node, at: Place): void {
  checkPodCIDRs(node, at);
  checkTaints(node.spec.taints, at.at('metadata').at('taints'));
  checkNodeResources(node, at.at('status'));
}

function checkNodeUpdate(node: v1.Node, old: v1.Node, at: Place): void {
  checkNodeResources(node, at.at('status'));
  checkAddresses(node.status.addresses, at.at('status').at('addresses'));
  checkPodCIDRs(node, at);
  const place = at.at('spec');
  const { podCIDRs = [], providerID, externalID } = old.spec;
  const mayNotChange = (field: string): string =>
    `node updates may not change ${field} except from "" to valid`;
  const isKept = isEqual(podCIDRs, node.spec.podCIDRs)
    && node.spec.podCIDR === old.spec.podCIDR;
  if (podCIDRs.length > 0 && !isKept) {
    place.at('podCIDRs').forbidden(mayNotChange('podCIDR'));
  }
  if (isSet(providerID) && providerID !== node.spec.providerID) {
    place.at('providerID').forbidden(mayNotChange('providerID'));
  }
  checkTaints(node.spec.taints, at.at('metadata').at('taints'));
  if (node.spec.externalID === externalID) return;
  place.at('externalID').forbidden('may not be updated');
}

function checkNodeResources({ status }: v1.Node, at: Place): void {
  for (const list of ['capacity', 'allocatable'] as const) {
    for (const [name, quantity] of Object.entries(status[list] ?? {})) {
      checkQuantity(name, quantity, at.at(list).at(name));
    }
  }
}

function checkAddresses(
  addresses: readonly v1.NodeAddress[] | undefined,
  at: Place,
): void {
  const seen = new Set<string>();
  at.each(addresses, (address, place) => {
    const pair = `${address.type} ${address.address}`;
    if (isRepeated(pair, seen)) place.duplicate(address);
  });
}

function nodeCells(node: v1.Node, now: Millis): readonly Cell[] {
  const { metadata, status } = node;
  const info = status?.nodeInfo;
  const kernel = info?.kernelVersion;
  return [
    metadata.name,
    nodeStatus(node),
    rolesOf(node).join(',') || NONE,
    age(metadata.creationTimestamp, now),
    info?.kubeletVersion ?? '',
    addressOf(node, 'InternalIP'),
    addressOf(node, 'ExternalIP'),
    info?.osImage || '<unknown>',
    kernel ? `${kernel} (${info?.architecture ?? ''})` : '<unknown>',
    info?.containerRuntimeVersion || '<unknown>',
  ];
}

function nodeStatus(node: v1.Node): string {
  const ready = readyStatus(node);
  const words = [
    ready === undefined ? 'Unknown' : ready === 'True' ? 'Ready' : 'NotReady',
  ];
  if (node.spec?.unschedulable) words.push('SchedulingDisabled');
  return words.join(',');
}

function rolesOf({ metadata: { labels = {} } }: v1.Node): readonly string[] {
  const roles = new Set<string>();
  for (const [name, value] of Object.entries(labels)) {
    if (name.startsWith(ROLE_PREFIX) && name.length > ROLE_PREFIX.length) {
      roles.add(name.slice(ROLE_PREFIX.length));
    } else if (name === ROLE_LABEL && value !== '') roles.add(value);
  }
  return [...roles].sort();
}

function addressOf({ status }: v1.Node, type: string): string {
  const found = status?.addresses?.find((each) => each.type === type);
  return found?.address ?? NONE;
}
