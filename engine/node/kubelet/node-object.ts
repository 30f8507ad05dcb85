// The Node that a kubelet registers, and what it says of the machine.
// Upstream: pkg/kubelet/kubelet_node_status.go (initialNode) and
// pkg/kubelet/nodestatus/setters.go. Same fields.

import { canonicalQuantity, parseQuantity, wholeValue }
  from '../../machinery/api/quantity.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { HOSTNAME, UNINITIALIZED } from '../../machinery/api/well-known.ts';
import { textOf } from '../../machinery/contract/flags.ts';
import { DISK_SIZE } from '../../machinery/contract/disk.ts';
import { nodeAddress } from '../../machinery/packets/addresses.ts';
import type { GivenContext, Machine } from './context.ts';
import type { Image, RuntimeHandler } from './cri.ts';

/** Kept free for the machine itself: --eviction-hard's memory.available. */
const RESERVED_MEMORY_KI = 102_400;
const MAX_IMAGES = 50;
/** A tenth is kept free: --eviction-hard's nodefs.available. */
const DISK = { capacity: DISK_SIZE, allocatable: '243497856212' };

export interface NodeIdentity {
  readonly name: string;
  readonly ip: string;
  readonly machine: Machine;
  /** Another one after each start of the machine. */
  readonly bootId: string;
  readonly flags: Readonly<Record<string, string>>;
}

export function identityOf(ctx: GivenContext): NodeIdentity {
  const name = ctx.name.slice(ctx.name.indexOf('/') + 1);
  const { flags, node = {}, nodeIndex = 1, boots = 1 } = ctx;
  const ip = flags['node-ip'] ?? nodeAddress(nodeIndex);
  const bootId = machineId(boots === 1 ? name : `${name}boot${boots}`);
  return { name, ip, machine: node, bootId, flags };
}

/** As created, with conditions still to be set. */
export function nodeObject(
  { name, ip, machine, bootId, flags }: NodeIdentity,
  conditions: readonly v1.NodeCondition[],
  images: readonly Image[],
  containerRuntimeVersion: string,
  runtimeHandlers: readonly RuntimeHandler[],
): v1.Node {
  const taints = [...machine.taints ?? [],
    ...taintsOf(flags['register-with-taints'] ?? '')];
  // Pods stay away until the cloud-controller-manager has labelled the node.
  if (flags['cloud-provider'] === 'external') {
    taints.push({ key: UNINITIALIZED, value: 'true', effect: 'NoSchedule' });
  }
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name,
      labels: {
        'beta.kubernetes.io/arch': 'amd64',
        'beta.kubernetes.io/os': 'linux',
        'kubernetes.io/arch': 'amd64',
        [HOSTNAME]: name,
        'kubernetes.io/os': 'linux',
        ...labelsOf(flags['node-labels'] ?? ''),
        ...machine.labels,
      },
      annotations: {
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      },
    },
    spec: taints.length === 0 ? {} : { taints },
    status: {
      ...resourcesOf(machine, flags),
      conditions,
      addresses: [
        { type: 'InternalIP', address: ip },
        { type: 'Hostname', address: name },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
      nodeInfo: {
        machineID: machineId(name),
        systemUUID: machineId(name),
        bootID: bootId,
        kernelVersion: '6.1.0',
        osImage: 'Debian GNU/Linux 12 (bookworm)',
        containerRuntimeVersion,
        kubeletVersion: 'v1.36.2',
        kubeProxyVersion: '',
        operatingSystem: 'linux',
        architecture: 'amd64',
      },
      images: imagesOf(images),
      runtimeHandlers,
    },
  };
  // The server gives it its uid, version and time.
  return node as unknown as v1.Node;
}

function machineId(name: string): string {
  return name.replace(/[^a-z0-9]/g, '').padEnd(32, '0').slice(0, 32);
}

export function resourcesOf(
  machine: Machine,
  flags: Readonly<Record<string, string>>,
): Pick<v1.NodeStatus, 'capacity' | 'allocatable'> {
  const { cpu = '4', memory = '8Gi', extended = {} } = machine;
  const pods = String(machine.pods ?? textOf(flags, 'max-pods'));
  const ki = parseQuantity(memory) / 1_024 + RESERVED_MEMORY_KI;
  const disk = machine.disk === undefined ? DISK : {
    capacity: canonicalQuantity(machine.disk),
    allocatable: String(Math.floor(wholeValue(machine.disk) * 0.9)),
  };
  const common = {
    cpu: canonicalQuantity(cpu),
    'hugepages-1Gi': '0',
    'hugepages-2Mi': '0',
    pods,
    ...extended,
  };
  return {
    capacity: {
      ...common, 'ephemeral-storage': disk.capacity,
      memory: canonicalQuantity(`${ki}Ki`),
    },
    allocatable: {
      ...common, 'ephemeral-storage': disk.allocatable,
      memory: canonicalQuantity(memory),
    },
  };
}

/** Largest first, as a status lists them. */
export function imagesOf(images: readonly Image[]): v1.ContainerImage[] {
  return [...images]
    .sort((a, b) => b.sizeBytes - a.sizeBytes)
    .slice(0, MAX_IMAGES)
    .map(({ names, sizeBytes }) => ({ names: [...new Set(names)], sizeBytes }));
}

/** 'a=b,c=d' */
function labelsOf(text: string): Record<string, string> {
  const labels: Record<string, string> = {};
  for (const pair of text.split(',').filter((each) => each !== '')) {
    const [key = '', value = ''] = pair.split('=');
    labels[key] = value;
  }
  return labels;
}

/** 'key=value:NoSchedule,…' */
function taintsOf(text: string): v1.Taint[] {
  return text.split(',').filter((each) => each !== '').map((each) => {
    const [pair = '', effect = ''] = each.split(':');
    const [key = '', value] = pair.split('=');
    const taint = { key, effect: effect as v1.Taint['effect'] };
    return value === undefined || value === '' ? taint : { ...taint, value };
  });
}
