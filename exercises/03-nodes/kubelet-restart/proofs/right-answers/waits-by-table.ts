// Looks the wait up in a table, by how many ends there were in a row.

import type { Millis, v1 } from '#engine';
import type {
  Container, Decision, Exit, KubeletContext, PodNow, SandboxId,
} from '../../contract.ts';

const WAITS = [0, 10, 20, 40, 80, 160, 300];

export function afterExit(
  policy: v1.RestartPolicy, exits: readonly Exit[], now: Millis,
): Decision {
  const last = exits[exits.length - 1];
  if (!last) return { do: 'start' };
  if (policy === 'Never') return { do: 'leave' };
  if (policy === 'OnFailure' && last.code === 0) return { do: 'leave' };
  let inRow = 0;
  for (let i = exits.length - 1; i >= 0; i -= 1) {
    const run = exits[i]!;
    if (run.finishedAt - run.startedAt > 10 * 60_000) break;
    if (i > 0) inRow += 1;
  }
  const seconds = WAITS[Math.min(inRow, WAITS.length - 1)]!;
  const at = last.finishedAt + seconds * 1_000;
  return at > now ? { do: 'wait', until: at } : { do: 'start' };
}

export function phaseOf(pod: v1.Pod, { containers }: PodNow): v1.PodPhase {
  const state = new Map(containers.map((each) => [each.name, each]));
  for (const { name } of pod.spec.initContainers ?? []) {
    const init = state.get(name);
    if (init?.restart === 'never' && init.exitCode) return 'Failed';
  }
  let goesOn = false;
  let failed = false;
  for (const { name } of pod.spec.containers) {
    const app = state.get(name);
    if (!app || (app.state === 'created' && !app.restartCount)) {
      return 'Pending';
    }
    if (app.restart !== 'never') goesOn = true;
    else if (app.exitCode) failed = true;
  }
  return goesOn ? 'Running' : failed ? 'Failed' : 'Succeeded';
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
