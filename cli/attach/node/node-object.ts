// Builds the Node object that the learner's kubelet registers in a real
// cluster. The Node must not receive any Pods by accident, or any traffic.
// Upstream: virtual-kubelet uses the same taint and `type` label, and many
// DaemonSets in managed clusters recognize them.

import { fieldsOf } from '../../../engine/entry/api-client.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The key of both the Node's label and its taint. Their values match too. */
const PROVIDER = 'virtual-kubelet.io/provider';
const OURS = 'clusterwright';

export const TAINT = { key: PROVIDER, value: OURS, effect: 'NoSchedule' };
/** The taint in kubectl's `key=value:effect` notation. */
export const TAINT_TEXT = `${PROVIDER}=${OURS}:NoSchedule`;

/** The usual kubelet labels are left out on purpose. Omitting kubernetes.io/os
 *  keeps nearly all DaemonSets away, even though they tolerate every taint.
 *  Omitting kubernetes.io/hostname keeps topology spread constraints from
 *  waiting for a Pod on this node. */
const LABELS = {
  'node.kubernetes.io/exclude-from-external-load-balancers': 'true',
  'type': 'virtual-kubelet',
  [PROVIDER]: OURS,
};

/** Rewrites the Node that a kubelet creates, adding the taint and labels.
 *  Removes the addresses, because the API server would try to reach a kubelet
 *  there. Removes the annotations, because one of them enables volume
 *  attachment. */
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

/** Whether a Node was created by a kubelet under `clusterwright attach`. */
export function isVirtual(node: unknown): boolean {
  const { labels } = fieldsOf(fieldsOf(node)['metadata']);
  return fieldsOf(labels)[PROVIDER] === OURS;
}

const ADDRESSES = ['hostIP', 'hostIPs', 'podIP', 'podIPs'];

/** Removes the simulated IP addresses from a Pod status patch, because Services
 *  would otherwise route real traffic to them. */
export function withoutAddresses(patch: unknown): Fields {
  const { status, ...rest } = fieldsOf(patch);
  return { ...rest, status: without(status, ADDRESSES) };
}

/** Whether a status patch is empty apart from the uid precondition. */
export function saysNothing(patch: unknown): boolean {
  const { metadata, status, ...rest } = fieldsOf(patch);
  const more = { ...rest, ...fieldsOf(status), ...without(metadata, ['uid']) };
  return Object.keys(more).length === 0;
}

export function hasAddress(patch: unknown): boolean {
  const status = fieldsOf(fieldsOf(patch)['status']);
  return ADDRESSES.some((name) => name in status);
}

/** Returns the fields of an unvalidated value, except for the named ones. */
export function without(value: unknown, names: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fieldsOf(value))
    .filter(([name]) => !names.includes(name)));
}
