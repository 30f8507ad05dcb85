// The names and log lines that identify the replicas of a highly available
// control plane in the simulation's event log. The log lines match upstream's.

import type { ComponentName } from './component.ts';

/** The prefixes of the lines that a replica logs when its role changes. */
export const SAID = {
  serves: 'Serving securely on',
  standsBy: 'attempting to acquire leader lease',
  leads: 'successfully acquired lease',
  lost: 'leaderelection lost',
} as const;

/** Components that can run on a control plane node but are not control plane
 *  replicas. */
const ON_NODES = [
  'kubelet', 'container-runtime', 'shim', 'kube-proxy', 'network-policy', 'dns',
  'ingress-controller', 'controllers',
];

/** Returns a replica's machine, such as 'cp-1' for 'etcd/cp-1', or undefined if
 *  the component is not a replica. */
export function machineOfReplica(name: ComponentName): string | undefined {
  const [, slot = '', machine] = /^([^/]+)\/(cp-\d)$/.exec(name) ?? [];
  return ON_NODES.includes(slot) ? undefined : machine;
}

/** Strips the machine from a replica's name, so 'etcd/cp-1' becomes 'etcd'. */
export function withoutMachine(name: ComponentName): ComponentName {
  return machineOfReplica(name) === undefined
    ? name : name.slice(0, name.indexOf('/'));
}
