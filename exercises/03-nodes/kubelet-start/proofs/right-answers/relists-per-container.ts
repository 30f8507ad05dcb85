// Lists the containers again and reports the status before it handles each
// container, and once more at the end.

import type { v1 } from '#engine';
import type { KubeletContext, PodNow } from '../../contract.ts';

const progressOf = (pod: v1.Pod, now: PodNow) => {
  const states = pod.spec.containers.map(({ name }) =>
    now.containers.find((each) => each.name === name));
  const isRunning = states.every((each) => each && each.state !== 'created');
  return {
    phase: isRunning ? 'Running' as const : 'Pending' as const,
    ready: states.every((each) => each?.isReady ?? false),
  };
};

/** Pulls the image if necessary, then creates and starts the container. */
async function make(
  sandbox: string, container: v1.Container, { cri }: KubeletContext,
): Promise<void> {
  const mayPull = container.imagePullPolicy !== 'Never';
  const mustPull = container.imagePullPolicy === 'Always'
    || !await cri.hasImage(container.image ?? '');
  if (mayPull && mustPull) await cri.pullImage(container);
  const id = await cri.createContainer(sandbox, container);
  await cri.startContainer(id, container);
}

export async function syncPod(pod: v1.Pod, ctx: KubeletContext) {
  const inits = pod.spec.initContainers ?? [];
  for (const container of [...inits, ...pod.spec.containers]) {
    const now = await ctx.cri.list();
    ctx.report(progressOf(pod, now));
    const sandbox = now.sandbox ?? await ctx.cri.runPodSandbox();
    const mine = now.containers.find(({ name }) => name === container.name);
    const isInit = inits.includes(container);
    if (isInit && mine?.state === 'exited' && mine.exitCode === 0) continue;
    if (mine === undefined || mine.restart === 'now') {
      await make(sandbox, container, ctx).catch((error) =>
        ctx.log(`${container.name} has to wait: ${error.message}`));
    } else if (mine.state === 'created') {
      await ctx.cri.startContainer(mine.id, container);
    }
    if (isInit) return;
  }
  ctx.report(progressOf(pod, await ctx.cri.list()));
}
