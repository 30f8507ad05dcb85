// `kubectl describe` output for Nodes, including their allocated resources.
// Upstream: pkg/describe describeNode. The lines and their order match
// kubectl's.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { allocatable, podRequests } from '../../machinery/api/pods.ts';
import type { Amounts } from '../../machinery/api/pods.ts';
import { leases, pods } from '../../machinery/api/resource.ts';
import { amountText, podLimits } from '../../machinery/api/quota-usage.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { LEASE_NAMESPACE } from '../../machinery/api/well-known.ts';
import type { Client } from '../../machinery/contract/component.ts';
import type { Describer } from './describer.ts';
import {
  longTime, NONE, since, UNSET, writeAmounts, writeLabels,
} from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

const ROLE = 'node-role.kubernetes.io/';
const PLAIN = ['cpu', 'memory', 'ephemeral-storage'];

export const node: Describer<v1.Node> = {
  *write(sheet, object, { client, now }) {
    const { metadata, spec, status } = object;
    sheet.field('Name', metadata.name);
    sheet.field('Roles', rolesOf(object));
    writeLabels(sheet, object);
    sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
    sheet.list('Taints', taintLines(spec.taints));
    sheet.field('Unschedulable', spec.unschedulable ?? false);
    yield* writeLease(sheet, client, metadata.name);
    writeConditions(sheet, status.conditions);
    sheet.line(0, 'Addresses:');
    for (const { type, address } of status.addresses ?? []) {
      sheet.field(type, address, 1);
    }
    for (const [title, given] of [['Capacity', status.capacity],
      ['Allocatable', status.allocatable]] as const) {
      if (given === undefined) continue;
      sheet.line(0, `${title}:`);
      writeAmounts(sheet, given, 1);
    }
    writeSystem(sheet, object);
    const { items } = yield* client.resource(pods).list({
      fieldSelector: `spec.nodeName=${metadata.name},`
        + 'status.phase!=Succeeded,status.phase!=Failed',
    });
    writePods(sheet, object, items, now);
    writeSums(sheet, object, items);
  },
};

function rolesOf({ metadata: { labels = {} } }: v1.Node): string {
  const roles = Object.entries(labels).flatMap(([key, value]) => {
    if (key.startsWith(ROLE)) return [key.slice(ROLE.length)];
    return key === 'kubernetes.io/role' ? [value] : [];
  }).filter((role) => role !== '');
  return [...new Set(roles)].sort().join(',') || NONE;
}

function taintLines(taints: readonly v1.Taint[] = []): string[] {
  const order = ({ effect, key }: v1.Taint): string => `${effect},${key}`;
  return taints.toSorted((a, b) => (order(a) < order(b) ? -1 : 1))
    .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${
      effect}`);
}

function* writeLease(sheet: TabWriter, client: Client, name: string): Process {
  try {
    const { spec } = yield* client.resource(leases)
      .get(`${LEASE_NAMESPACE}/${name}`);
    sheet.line(0, 'Lease:');
    const { acquireTime, renewTime, holderIdentity = UNSET } = spec;
    sheet.field('HolderIdentity', holderIdentity, 1);
    sheet.field('AcquireTime', acquireTime ? longTime(acquireTime) : UNSET, 1);
    sheet.field('RenewTime', renewTime ? longTime(renewTime) : UNSET, 1);
  } catch (error) {
    if (!isApiError(error)) throw error;
    sheet.field('Lease', `Failed to get lease: ${error.message}`);
  }
}

function writeConditions(
  sheet: TabWriter,
  conditions: readonly v1.NodeCondition[] = [],
): void {
  if (conditions.length === 0) return;
  sheet.line(0, 'Conditions:');
  const rows = conditions.map((condition) => [
    condition.type, condition.status, longTime(condition.lastHeartbeatTime),
    longTime(condition.lastTransitionTime), condition.reason ?? '',
  ].map((cell) => `${cell} `).concat(condition.message ?? ''));
  sheet.table(1, ['Type', 'Status', 'LastHeartbeatTime', 'LastTransitionTime',
    'Reason', 'Message'], rows);
}

function writeSystem(sheet: TabWriter, { spec, status }: v1.Node): void {
  const { nodeInfo } = status;
  sheet.line(0, 'System Info:');
  for (const [name, value = ''] of [
    ['Machine ID', nodeInfo?.machineID], ['System UUID', nodeInfo?.systemUUID],
    ['Boot ID', nodeInfo?.bootID], ['Kernel Version', nodeInfo?.kernelVersion],
    ['OS Image', nodeInfo?.osImage],
    ['Operating System', nodeInfo?.operatingSystem],
    ['Architecture', nodeInfo?.architecture],
    ['Container Runtime Version', nodeInfo?.containerRuntimeVersion],
    ['Kubelet Version', nodeInfo?.kubeletVersion],
  ] as const) sheet.field(name, value, 1);
  const { podCIDR, podCIDRs = [], providerID } = spec;
  if (podCIDR) sheet.field('PodCIDR', podCIDR);
  if (podCIDRs.length > 0) sheet.field('PodCIDRs', podCIDRs.join(','));
  if (providerID) sheet.field('ProviderID', providerID);
}

/** Formats an amount with its percentage of the total, such as '500m (25%)'. */
function share(name: string, taken: Amounts, of: Amounts): string {
  const amount = taken[name] ?? 0;
  const whole = of[name] ?? 0;
  const percent = whole === 0 ? 0 : Math.trunc(amount / whole * 100);
  return `${amountText(name, amount)} (${percent}%)`;
}

function writePods(
  sheet: TabWriter,
  object: v1.Node,
  items: readonly v1.Pod[],
  now: number,
): void {
  sheet.field('Non-terminated Pods', `(${items.length} in total)`);
  const whole = allocatable(object);
  const head = ['Namespace', 'Name', '', 'CPU Requests', 'CPU Limits',
    'Memory Requests', 'Memory Limits', 'Age'];
  sheet.table(1, head, items.map((pod) => {
    const [requests, limits] = [podRequests(pod), podLimits(pod)];
    const { namespace, name, creationTimestamp } = pod.metadata;
    return [
      namespace, name, '',
      share('cpu', requests, whole), share('cpu', limits, whole),
      share('memory', requests, whole), share('memory', limits, whole),
      since(creationTimestamp, now),
    ];
  }));
}

function writeSums(
  sheet: TabWriter,
  object: v1.Node,
  items: readonly v1.Pod[],
): void {
  sheet.line(0, 'Allocated resources:');
  sheet.line(1, '(Total limits may be over 100 percent, i.e., overcommitted.)');
  const whole = allocatable(object);
  const requests = sumOf(items.map(podRequests));
  const limits = sumOf(items.map(podLimits));
  const others = Object.keys(whole).sort()
    .filter((name) => !PLAIN.includes(name) && name !== 'pods');
  const isPage = (name: string): boolean => name.startsWith('hugepages-');
  const shared = [...PLAIN, ...others.filter(isPage)];
  sheet.table(1, ['Resource', 'Requests', 'Limits'], [
    ...shared.map((name) =>
      [name, share(name, requests, whole), share(name, limits, whole)]),
    ...others.filter((name) => !isPage(name)).map((name) => [
      name, amountText(name, requests[name] ?? 0),
      amountText(name, limits[name] ?? 0),
    ]),
  ]);
}

function sumOf(all: readonly Amounts[]): Amounts {
  const sum: Record<string, number> = {};
  for (const amounts of all) {
    for (const name in amounts) sum[name] = (sum[name] ?? 0) + amounts[name]!;
  }
  return sum;
}
