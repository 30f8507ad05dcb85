// Each call of syncPod takes one step and returns. The step changes the Pod,
// which triggers the next call.

import type { v1 } from '#engine';
import type { KubeletContext } from '../../contract.ts';

export async function syncPod(
  pod: v1.Pod,
  { cri, report }: KubeletContext,
): Promise<void> {
  const { sandbox, containers } = await cri.list();
  const find = (name: string) => containers.find((one) => one.name === name);
  const apps = pod.spec.containers.map(({ name }) => find(name));
  report({
    phase: apps.some((app) => app === undefined || app.state === 'created')
      ? 'Pending' : 'Running',
    ready: apps.every((app) => app !== undefined && app.isReady),
  });
  if (sandbox === undefined) {
    await cri.runPodSandbox();
    return;
  }
  const inits = pod.spec.initContainers ?? [];
  const init = inits.find(({ name }) => {
    const now = find(name);
    return now?.state !== 'exited' || now.exitCode !== 0;
  });
  const todo = init !== undefined ? [init] : pod.spec.containers;
  for (const container of todo) {
    const now = find(container.name);
    if (now?.state === 'running') continue;
    if (now?.state === 'exited' && now.restart !== 'now') continue;
    try {
      if (now?.state === 'created') await cri.startContainer(now.id, container);
      else {
        const policy = container.imagePullPolicy;
        if (policy === 'Always' || (policy !== 'Never'
          && !(await cri.hasImage(container.image!)))) {
          await cri.pullImage(container);
        }
        await cri.createContainer(sandbox, container);
      }
    } catch {
      // Try the next container. A later call of syncPod retries the one that
      // failed.
      continue;
    }
    return;
  }
}
