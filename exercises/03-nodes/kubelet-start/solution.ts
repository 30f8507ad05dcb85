// The kubelet, stage one: from a Pod that is bound to your node to one that
// serves. You are called after every change, and nobody says which: look at
// what there is, and do what is missing.
// Real thing: SyncPod in pkg/kubelet/kuberuntime. It decides all steps at once,
// then takes them; here each look leads to the next step.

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
    // Its end will lead to another call.
    return await start(container, now, sandbox, ctx);
  }
  let problem: unknown;
  for (const container of containers) {
    try {
      await start(container, named(before, container), sandbox, ctx);
    } catch (error) {
      // The others need not wait for it.
      problem ??= error;
    }
  }
  tell(pod, await ctx.cri.list(), ctx);
  // An error leads to another call, some seconds later.
  if (problem !== undefined) throw problem;
}

/** Takes the steps that are left: none for a container that runs. */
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
