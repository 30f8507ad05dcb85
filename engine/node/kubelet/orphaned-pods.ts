// Cleans up after deleted Pods: removes their sandboxes and, after a kubelet
// restart, kills containers whose Pods no longer exist.
// Upstream: HandlePodCleanups in pkg/kubelet/kubelet_pods.go, and the garbage
// collection of pkg/kubelet/kuberuntime.

import type { Process } from '../../kernel/process.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { PodServices } from './pod-services.ts';
import { PodKiller } from './termination.ts';

export function* removeSandboxes(
  { pleg, ctx }: PodServices, uid: string,
): Process {
  for (const { id, metadata } of pleg.get(uid).sandboxes) {
    const pod = `${metadata.namespace}/${metadata.name}`;
    try {
      yield* ctx.cri.removePodSandbox(id, { pod });
    } catch (error) {
      if (!isApiError(error)) throw error;
      ctx.log(`cannot remove sandbox of ${pod}: ${error.message}`);
    }
  }
}

/** Kills every container on the node whose Pod UID is not in `known`. */
export function* endOrphans(
  services: PodServices, known: ReadonlyMap<string, unknown>,
): Process {
  const { pleg, ctx } = services;
  for (const uid of pleg.uids()) {
    if (known.has(uid)) continue;
    const runtime = pleg.get(uid);
    const [sandbox] = runtime.sandboxes;
    if (sandbox === undefined) continue;
    const { name, namespace } = sandbox.metadata;
    const orphan = {
      apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, uid },
      spec: {
        containers: runtime.containers.map((c) => ({ name: c.name })),
      },
    } as unknown as v1.Pod;
    ctx.log(`no Pod ${keyOf(orphan)} any more: ending what runs of it`);
    yield* new PodKiller(ctx, orphan, 1_000).run(runtime);
    yield* removeSandboxes(services, uid);
  }
}
