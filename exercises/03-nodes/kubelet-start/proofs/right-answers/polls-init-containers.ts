// Stays in one call until the init containers have exited, polling them twice a
// second.

import type { v1 } from '#engine';
import type { KubeletContext } from '../../contract.ts';

export async function syncPod(
  pod: v1.Pod,
  ctx: KubeletContext,
): Promise<void> {
  const { cri, clock } = ctx;
  const sandbox = (await cri.list()).sandbox ?? await cri.runPodSandbox();
  const isApp = new Set(pod.spec.containers.map(({ name }) => name));

  async function look(name: string) {
    const { containers } = await cri.list();
    const apps = containers.filter((each) => isApp.has(each.name));
    const hasAll = apps.length === isApp.size
      && apps.every(({ state }) => state !== 'created');
    ctx.report({
      phase: hasAll ? 'Running' : 'Pending',
      ready: hasAll && apps.every((each) => each.isReady),
    });
    return containers.find((each) => each.name === name);
  }

  async function bring(container: v1.Container): Promise<void> {
    const now = await look(container.name);
    if (now?.state === 'running' || (now?.state === 'exited'
      && now.restart !== 'now')) return;
    if (now?.state === 'created') {
      return await cri.startContainer(now.id, container);
    }
    const { imagePullPolicy: policy, image = '' } = container;
    const has = policy !== 'Always' && await cri.hasImage(image);
    if (!has && policy !== 'Never') await cri.pullImage(container);
    const id = await cri.createContainer(sandbox, container);
    await cri.startContainer(id, container);
  }

  for (const init of pod.spec.initContainers ?? []) {
    for (;;) {
      const now = await look(init.name);
      if (now?.exitCode === 0) break;
      await bring(init);
      await clock.sleep(500);
    }
  }
  const problems: unknown[] = [];
  for (const container of pod.spec.containers) {
    await bring(container).catch((error) => problems.push(error));
  }
  await look('');
  if (problems.length > 0) throw problems[0];
}
