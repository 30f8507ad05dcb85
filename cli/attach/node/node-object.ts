// The Node of a kubelet that is attached, as the cluster is to see it. Nothing
// may come here by accident, and nobody may be sent here.
// Upstream: the taint and the label `type` of virtual-kubelet, which many
// DaemonSets of managed clusters know.

import { fieldsOf } from '../../../engine/entry/client.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The label and the taint have one name and one value. */
const PROVIDER = 'virtual-kubelet.io/provider';
const OURS = 'clusterwright';

export const TAINT = { key: PROVIDER, value: OURS, effect: 'NoSchedule' };
/** 'virtual-kubelet.io/provider=clusterwright:NoSchedule' */
export const TAINT_TEXT = `${PROVIDER}=${OURS}:NoSchedule`;

/** A kubelet's usual labels are missing. DaemonSets tolerate every taint, and
 *  nearly all choose nodes by kubernetes.io/os. Pods that are to be spread
 *  over kubernetes.io/hostname would wait for one of them to be here. */
const LABELS = {
  'node.kubernetes.io/exclude-from-external-load-balancers': 'true',
  'type': 'virtual-kubelet',
  [PROVIDER]: OURS,
};

/** What a kubelet creates, with what attach wants to be true of it. It has no
 *  address, since the API server would look for a kubelet's port there, and
 *  no annotations, since one asks for volumes to be attached. */
export function virtualNode(node: unknown): Fields {
  const { metadata, status, ...rest } = fieldsOf(node);
  const { nodeInfo } = fieldsOf(status);
  const osImage = 'Clusterwright, simulated';
  return {
    ...rest, spec: { taints: [TAINT] },
    status: {
      ...without(status, ['addresses', 'daemonEndpoints']),
      nodeInfo: { ...fieldsOf(nodeInfo), osImage },
    },
    metadata: { name: fieldsOf(metadata)['name'], labels: LABELS },
  };
}

/** Whether an attached kubelet made it. */
export function isVirtual(node: unknown): boolean {
  const { labels } = fieldsOf(fieldsOf(node)['metadata']);
  return fieldsOf(labels)[PROVIDER] === OURS;
}

const ADDRESSES = ['hostIP', 'hostIPs', 'podIP', 'podIPs'];

/** A Pod's status without the addresses that its simulated machine gave it:
 *  Services would send requests there. */
export function withoutAddresses(patch: unknown): Fields {
  const { status, ...rest } = fieldsOf(patch);
  return { ...rest, status: without(status, ADDRESSES) };
}

/** Whether nothing is left of a patch that had addresses alone. */
export function saysNothing(patch: unknown): boolean {
  const { metadata, status, ...rest } = fieldsOf(patch);
  const more = { ...rest, ...fieldsOf(status), ...without(metadata, ['uid']) };
  return Object.keys(more).length === 0;
}

export function hasAddress(patch: unknown): boolean {
  const status = fieldsOf(fieldsOf(patch)['status']);
  return ADDRESSES.some((name) => name in status);
}

/** The other fields of what may have any form. */
export function without(value: unknown, names: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fieldsOf(value))
    .filter(([name]) => !names.includes(name)));
}
