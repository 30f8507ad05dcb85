// The request bodies of pods/portforward, which travel from kubectl to the
// Pod's kubelet.
// Upstream: a tunnel with two streams for each connection. Here, one request
// opens the tunnel, and each connection is a separate request.

import type { Packet } from './packet.ts';

/** Without `connection`, the request opens the tunnel and returns the ID of the
 *  Pod's sandbox. With `connection`, it returns a Delivery. */
export interface PortForwardOptions {
  readonly connection?: {
    /** The ID of the Pod sandbox at the end of the tunnel. */
    readonly sandbox: string;
    readonly packet: Packet;
  };
}

/** Returns containerd's error message for a sandbox that no longer exists. */
export function sandboxIsGone(sandbox: string): string {
  return `failed to find sandbox "${sandbox}" in store: not found`;
}
