// Resolves a Pod's RuntimeClass to a handler of the node's container runtime.
// Upstream: pkg/kubelet/runtimeclass. Here, the RuntimeClass is fetched when a
// Pod's sandbox is created, whereas the real kubelet watches all
// RuntimeClasses.

import type { Process } from '../../kernel/process.ts';
import { ApiError } from '../../machinery/api/errors.ts';
import type { RuntimeClass } from '../../machinery/api/nodev1.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Client } from '../../machinery/contract/component.ts';

/** The handler to use (absent for the runtime's default), or why the lookup
 *  failed. */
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
