// Handles port-forward connections that the API server proxies to a Pod.
// Upstream: pkg/kubelet/server (getPortForward) and its streaming. Unlike
// upstream, each connection carries only one request and one reply.

import type { Process } from '../../kernel/process.ts';
import { ApiError } from '../../machinery/api/errors.ts';
import type { Delivery } from '../../machinery/packets/packet.ts';
import { sandboxIsGone } from '../../machinery/packets/port-forward.ts';
import type { PortForwardOptions }
  from '../../machinery/packets/port-forward.ts';
import type { SandboxId } from './cri.ts';
import type { PodServices } from './pod-services.ts';
import { readySandbox } from './runtime-pod.ts';

export interface ForwardRequest extends PortForwardOptions {
  /** The UID of the Pod to forward to. */
  readonly forward: string;
}

export function* forwardPort(
  { ctx, pleg }: Pick<PodServices, 'ctx' | 'pleg'>,
  { forward: uid, connection }: ForwardRequest,
): Process<SandboxId | Delivery> {
  const pod = pleg.get(uid);
  if (connection === undefined) {
    const id = readySandbox(pod)?.id;
    if (id !== undefined) return id;
    throw new ApiError('InternalError',
      'unable to upgrade connection: pod does not exist');
  }
  const { sandbox, packet } = connection;
  // Permission to forward to one Pod must not give access to another Pod's
  // sandbox.
  if (!pod.sandboxes.some(({ id }) => id === sandbox)) {
    throw new ApiError('InternalError', sandboxIsGone(sandbox));
  }
  return yield* ctx.cri.portForward(sandbox, packet);
}
