// Runtime handlers: the OCI runtimes to which a container runtime delegates a
// Pod's containers. runc and crun create Linux namespaces. gVisor's runsc
// starts a user-space kernel for each Pod, and Kata Containers starts a VM for
// each Pod.
// Upstream: runc, crun, gVisor, kata-containers. Different: all of them run the
// same programs in the same way, and differ in the cost of a sandbox.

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

/** Returns the handlers as a runtime lists them in its CRI status. The first of
 *  `names` is the default, so it is also listed with an empty name. */
export function described(
  names: readonly [string, ...string[]],
): readonly RuntimeHandler[] {
  const all = names.map((name) =>
    ({ name, features: HANDLERS[name]!.features }));
  return [{ ...all[0]!, name: '' }, ...all.sort((a, b) =>
    (a.name < b.name ? -1 : 1))];
}
