// The pods/portforward subresource, which relays a connection to a Pod's port
// through the node's kubelet.
// Upstream: pkg/registry/core/pod/rest/subresources.go. Unlike upstream, a
// forwarded connection is one request and one reply instead of a stream.

import type { Process } from '../../../kernel/process.ts';
import type { PortForwardOptions }
  from '../../../machinery/packets/port-forward.ts';
import { REQUEST_TIMEOUT_MS } from '../../../machinery/base/timeouts.ts';
import { badRequest } from '../refusals.ts';
import { askKubelet, podOf } from './exec.ts';
import type { Registry, Target } from './registry.ts';

export function* portForward(
  registry: Registry,
  target: Target,
  body: unknown,
): Process<unknown> {
  const { connection } = (body ?? {}) as PortForwardOptions;
  const pod = yield* podOf(registry, target);
  if (!pod.spec.nodeName) {
    throw badRequest(`pod ${pod.metadata.name} does not have a host assigned`);
  }
  const { packet } = connection ?? {};
  const isWhole = typeof packet?.port === 'number'
    && typeof packet.timeoutMs === 'number';
  if (connection !== undefined && !isWhole) {
    throw badRequest('a connection needs a port and a time-out');
  }
  const request = { forward: pod.metadata.uid, ...isWhole && { connection } };
  return yield* askKubelet(registry, pod, request, REQUEST_TIMEOUT_MS);
}
