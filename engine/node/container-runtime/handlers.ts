// Runtime handlers: the OCI runtimes to which a container runtime delegates a
// Pod's containers. runc and crun create Linux namespaces. gVisor's runsc
// starts a user-space kernel for each Pod, and Kata Containers starts a VM for
// each Pod.
// Upstream: runc, crun, gVisor, kata-containers. In the simulation, all
// handlers run the same programs in the same way. They differ in how long it
// takes to create a Pod sandbox.

import type { RuntimeHandler } from '../kubelet/cri.ts';
import type { Range } from './profiles/index.ts';

export interface Handler {
  readonly features: RuntimeHandler['features'];
  /** The extra time needed to create a sandbox, compared with runc. */
  readonly sandboxMs: Range;
}

const ALL = { recursiveReadOnlyMounts: true, userNamespaces: true };
const NONE = { recursiveReadOnlyMounts: false, userNamespaces: false };

export const HANDLERS: Readonly<Record<string, Handler>> = {
  runc: { features: ALL, sandboxMs: [0, 0] },
  crun: { features: ALL, sandboxMs: [0, 0] },
  // From gVisor's published startup times for an empty container and for nginx.
  runsc: { features: NONE, sandboxMs: [33, 53] },
  // From Kuasar's benchmark of Kata with Cloud Hypervisor, minus runc's time.
  kata: { features: NONE, sandboxMs: [570, 670] },
};

/** Returns the handlers as a runtime lists them in its CRI status. The first
 *  handler in `names` is the default, so it is listed a second time with an
 *  empty name. */
export function described(
  names: readonly [string, ...string[]],
): readonly RuntimeHandler[] {
  const all = names.map((name) =>
    ({ name, features: HANDLERS[name]!.features }));
  return [{ ...all[0]!, name: '' }, ...all.sort((a, b) =>
    (a.name < b.name ? -1 : 1))];
}
