// By which handler of its node's runtime a Pod is run.
// Upstream: pkg/kubelet/runtimeclass. Different: a class is read when a Pod
// that names it gets a sandbox; upstream's kubelet watches them all.

import type { Process } from '../../kernel/process.ts';
import { ApiError } from '../../machinery/api/errors.ts';
import type { RuntimeClass } from '../../machinery/api/nodev1.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Client } from '../../machinery/contract/component.ts';

/** The runtime's own choice if it is empty, or why there is none to have. */
export type FoundHandler =
  | { readonly handler?: string }
  | { readonly problem: string };

export function* findHandler(
  client: Client,
  { spec: { runtimeClassName: name } }: v1.Pod,
): Process<FoundHandler> {
  if (name === undefined) return {};
  const path = `/apis/node.k8s.io/v1/runtimeclasses/${name}`;
  const { code, body } = yield* client.request({ method: 'GET', path });
  if (code === 200) return { handler: (body as RuntimeClass).handler };
  if (code === 404) {
    return { problem: `runtimeclass.node.k8s.io "${name}" not found` };
  }
  throw new ApiError('InternalError', `cannot read RuntimeClass "${name}"`);
}
