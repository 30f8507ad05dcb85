// Never says start: it gives the moment, even one that has passed.

import type { Millis, v1 } from '#engine';
import type {
  Container, Decision, Exit, KubeletContext, PodNow, SandboxId,
} from '../../contract.ts';

function waitBefore(exits: readonly Exit[]): number {
  const [last, ...earlier] = exits.toReversed();
  if (last === undefined || earlier.length === 0) return 0;
  if (last.finishedAt - last.startedAt > 600_000) return 0;
  const before = waitBefore(exits.slice(0, -1));
  return before === 0 ? 10_000 : Math.min(before * 2, 300_000);
}

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const last = exits.at(-1) ?? { code: 1, startedAt: now, finishedAt: now };
  switch (policy) {
    case 'Never': return { do: 'leave' };
    case 'OnFailure': return last.code === 0 ? { do: 'leave' }
      : { do: 'wait', until: last.finishedAt + waitBefore(exits) };
    default:
      return { do: 'wait', until: last.finishedAt + waitBefore(exits) };
  }
}

export function phaseOf(pod: v1.Pod, now: PodNow): v1.PodPhase {
  const over = (one?: Container): boolean => one?.restart === 'never';
  const bad = (one?: Container): boolean => over(one) && one!.exitCode !== 0;
  const all = (list: readonly v1.Container[] = []) =>
    list.map((each) => named(now, each));
  if (all(pod.spec.initContainers).some(bad)) return 'Failed';
  const apps = all(pod.spec.containers);
  const fresh = apps.filter((one) => one === undefined
    || (one.restartCount === 0 && one.state === 'created'));
  if (fresh.length > 0) return 'Pending';
  if (!apps.every(over)) return 'Running';
  return apps.some(bad) ? 'Failed' : 'Succeeded';
}

// ---- stage one ----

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
  for (const container of containers) {
    await start(container, named(before, container), sandbox, ctx);
  }
  tell(pod, await ctx.cri.list(), ctx);
}

/** Takes the steps that are left: none for a container that runs. */
async function start(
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

function tell(pod: v1.Pod, now: PodNow, { report }: KubeletContext): void {
  const all = pod.spec.containers.map((container) => named(now, container));
  const hasBegun = all.every((each) =>
    each !== undefined && each.state !== 'created');
  const ready = all.every((each) => each?.isReady === true);
  report({ phase: hasBegun ? 'Running' : 'Pending', ready });
}

function named(
  { containers }: PodNow,
  { name }: v1.Container,
): Container | undefined {
  return containers.find((each) => each.name === name);
}
