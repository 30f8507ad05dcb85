// Shape of a control plane on several machines, as a host asks for it.
// Upstream: kubeadm's stacked topology.

import { NO_BALANCERS } from '../../machinery/api/well-known.ts';
import type { NodeSpec } from '../options.ts';

export interface ControlPlaneSpec {
  /** Number of machines, cp-1 … cp-n, each with a member of etcd: 1 to 7. */
  readonly machines: number;
  /** Number of API servers, from cp-1 on. Default: one on each machine. */
  readonly apiServers?: number;
  /** Number of schedulers and of controller managers, from cp-1 on. Default 2,
   *  and 1 on a single machine. */
  readonly managers?: number;
  /** Set to false for machines that are no Nodes: no kubelet starts again what
   *  has exited there. */
  readonly kubelets?: boolean;
  /** Machine of a client -> machine of the one API server that it knows.
   *  Clients on all other machines go through the balancer. kubectl's machine
   *  is 'outside'. */
  readonly pinned?: Readonly<Record<string, string>>;
}

/** Size of the largest cluster that etcd's makers recommend. */
const MACHINES_MAX = 7;
const ROLE = 'node-role.kubernetes.io/control-plane';

/** Throws an Error with a sentence for a shape that cannot be meant. */
export function completed(spec: ControlPlaneSpec): Required<ControlPlaneSpec> {
  const {
    machines, apiServers = machines, managers = Math.min(2, machines),
    kubelets = true, pinned = {},
  } = spec;
  checkCount('control-plane machines', machines, MACHINES_MAX);
  checkCount('API servers', apiServers, machines);
  checkCount('managers', managers, machines);
  const hosts = machineNames(apiServers);
  const stranger = Object.values(pinned).find((each) => !hosts.includes(each));
  if (stranger !== undefined) {
    throw new Error(`expected a machine with an API server (${
      hosts.join(', ')}), found "${stranger}"`);
  }
  return { machines, apiServers, managers, kubelets, pinned };
}

function checkCount(what: string, count: number, most: number): void {
  if (Number.isInteger(count) && count >= 1 && count <= most) return;
  throw new Error(`expected 1 to ${most} ${what}, found ${count}`);
}

/** Gives the names of the first so many machines. */
export function machineNames(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `cp-${i + 1}`);
}

/** Gives the labels and the taint that kubeadm gives such a machine. */
export function controlPlaneNode(name: string): NodeSpec {
  return {
    name, cpu: '2', memory: '4Gi',
    labels: { [ROLE]: '', [NO_BALANCERS]: '' },
    taints: [{ key: ROLE, effect: 'NoSchedule' }],
  };
}
