// Names and log lines by which readers of a journal know the replicas of a
// control plane on several machines. The lines are upstream's.

import type { ComponentName } from './component.ts';

/** Beginnings of the lines that a replica logs when its part changes. */
export const SAID = {
  serves: 'Serving securely on',
  standsBy: 'attempting to acquire leader lease',
  leads: 'successfully acquired lease',
  lost: 'leaderelection lost',
} as const;

/** Slots that every node has, be it a machine of the control plane or not. */
const ON_NODES = [
  'kubelet', 'container-runtime', 'shim', 'kube-proxy', 'network-policy', 'dns',
  'ingress-controller', 'controllers',
];

/** Gives 'cp-1' for 'etcd/cp-1', and undefined for whoever is no replica. */
export function machineOfReplica(name: ComponentName): string | undefined {
  const [, slot = '', machine] = /^([^/]+)\/(cp-\d)$/.exec(name) ?? [];
  return ON_NODES.includes(slot) ? undefined : machine;
}

/** Gives the name that a replica would have if it were the only one. */
export function withoutMachine(name: ComponentName): ComponentName {
  return machineOfReplica(name) === undefined
    ? name : name.slice(0, name.indexOf('/'));
}
