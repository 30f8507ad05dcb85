// The kubelet, stage one: start a Pod that is bound to your node. syncPod is
// called after every change, but is not told what changed. Check the current
// state and do whatever is missing.
// Upstream: SyncPod in pkg/kubelet/kuberuntime. It plans all steps first and
// then runs them. Here, each call works out the next step.

import type { v1 } from '#engine';
import type { Container, KubeletContext, PodNow, SandboxId }
  from './contract.ts';

export async function syncPod(
  pod: v1.Pod,
  ctx: KubeletContext,
): Promise<void> {
  const before = await ctx.cri.list();
  tell(pod, before, ctx);
  const sandbox = before.sandbox ?? await ctx.cri.runPodSandbox();
  const { initContainers = [], containers } = pod.spec;
  for (const container of initContainers) {
    const now = named(before, container);
    if (now?.state === 'exited' && now.exitCode === 0) continue;
    // syncPod is called again when this container exits.
    return await start(container, now, sandbox, ctx);
  }
  let problem: unknown;
  for (const container of containers) {
    try {
      await start(container, named(before, container), sandbox, ctx);
    } catch (error) {
      // One failed container must not block the others.
      problem ??= error;
    }
  }
  tell(pod, await ctx.cri.list(), ctx);
  // After an error, syncPod is called again a few seconds later.
  if (problem !== undefined) throw problem;
}

/** Takes the remaining steps to start a container, if it needs any. */
export async function start(
  container: v1.Container,
  now: Container | undefined,
  sandbox: SandboxId,
  { cri }: KubeletContext,
): Promise<void> {
  const isDone = now?.state === 'running'
    || (now?.state === 'exited' && now.restart !== 'now');
  if (isDone) return;
  let id = now?.state === 'created' ? now.id : undefined;
  if (id === undefined) {
    const { image = '', imagePullPolicy: policy } = container;
    const isNeeded = policy === 'Always'
      || (policy === 'IfNotPresent' && !await cri.hasImage(image));
    if (isNeeded) await cri.pullImage(container);
    id = await cri.createContainer(sandbox, container);
  }
  await cri.startContainer(id, container);
}

export function tell(
  pod: v1.Pod, now: PodNow, { report }: KubeletContext,
): void {
  const all = pod.spec.containers.map((container) => named(now, container));
  const hasBegun = all.every((each) =>
    each !== undefined && each.state !== 'created');
  const ready = all.every((each) => each?.isReady === true);
  report({ phase: hasBegun ? 'Running' : 'Pending', ready });
}

export function named(
  { containers }: PodNow,
  { name }: v1.Container,
): Container | undefined {
  return containers.find((each) => each.name === name);
}
