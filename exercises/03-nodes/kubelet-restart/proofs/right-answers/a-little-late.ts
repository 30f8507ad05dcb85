// Waits a tenth longer, so that many containers do not start at once.

import type { Millis, v1 } from '#engine';
import type {
  Container, Decision, Exit, KubeletContext, PodNow, SandboxId,
} from '../../contract.ts';

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const last = exits.at(-1);
  const again = { Always: true, Never: false, OnFailure: last?.code !== 0 };
  if (!again[policy]) return { do: 'leave' };
  const since = exits.findLastIndex((run) =>
    run.finishedAt - run.startedAt > 600_000);
  const row = exits.slice(Math.max(since, 0));
  const wait = row.slice(1).reduce((ms) =>
    (ms === 0 ? 10_000 : Math.min(ms * 2, 300_000)), 0);
  const until = (last?.finishedAt ?? now) + wait * 1.1;
  return until <= now ? { do: 'start' } : { do: 'wait', until };
}

type Fate = 'new' | 'alive' | 'done' | 'failed';

function fateOf(one: Container | undefined): Fate {
  if (one === undefined) return 'new';
  if (one.state === 'created' && one.restartCount === 0) return 'new';
  if (one.restart !== 'never') return 'alive';
  return one.exitCode === 0 ? 'done' : 'failed';
}

export function phaseOf({ spec }: v1.Pod, now: PodNow): v1.PodPhase {
  const inits = (spec.initContainers ?? []).map((c) => fateOf(named(now, c)));
  const apps = spec.containers.map((c) => fateOf(named(now, c)));
  if (inits.includes('failed')) return 'Failed';
  if (apps.includes('new')) return 'Pending';
  if (apps.includes('alive')) return 'Running';
  return apps.includes('failed') ? 'Failed' : 'Succeeded';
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
