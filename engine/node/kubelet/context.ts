// What a kubelet is given, and what the machine under it is.
// Upstream: kubelet.Dependencies and cadvisor's MachineInfo.

import type { Awaiting, Recording, ServerContext }
  from '../../machinery/contract/component.ts';
import type { Disk } from '../../machinery/contract/disk.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Cri, RuntimeVersion } from './cri.ts';
import type { Host } from './host-os-client.ts';
import type { PodNetwork } from './pod-network.ts';

/** What the kubelet's parts are given, once the runtime has told its
 *  version. */
export interface KubeletContext extends GivenContext {
  readonly runtimeVersion: RuntimeVersion;
}

export interface GivenContext extends ServerContext, Recording, Awaiting {
  readonly cri: Cri;
  readonly disk: Disk;
  /** The machine's own files. */
  readonly host: Host;
  /** Where probes reach the node's own Pods. */
  readonly podNetwork: PodNetwork;
  readonly node?: Machine;
  /** Which machine of the cluster this is, from 1: makes its address. */
  readonly nodeIndex?: number;
  /** How often the machine has been switched on, from 1. */
  readonly boots?: number;
}

/** What a kubelet finds when it looks around. */
export interface Machine {
  readonly name?: string;
  /** What Pods may use; by default '4' and '8Gi'. */
  readonly cpu?: string;
  readonly memory?: string;
  /** By default '264212084Ki'. */
  readonly disk?: string;
  readonly pods?: number;
  readonly extended?: Readonly<Record<string, string>>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly v1.Taint[];
}
