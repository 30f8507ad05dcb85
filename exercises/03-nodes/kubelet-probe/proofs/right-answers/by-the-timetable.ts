// Counts its asks from the first, so that what an ask takes does not add up.

import type { ComponentContext, Millis, v1 } from '#engine';
import type {
  Container, Decision, Exit, KubeletContext, PodNow, ProbeKind, SandboxId,
  Target,
} from '../../contract.ts';

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  const { initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  const { successThreshold = 1, failureThreshold = 3 } = probe;
  const first = clock.now() + initialDelaySeconds * 1_000;
  let good = 0;
  let bad = 0;
  for (let round = 0; ; round += 1) {
    const due = first + round * periodSeconds * 1_000;
    await clock.sleep(Math.max(0, due - clock.now()));
    if (target.isOver) return;
    if (!target.hasStarted && kind !== 'startup') continue;
    if (await target.ask() === 'success') {
      good += 1;
      bad = 0;
    } else {
      bad += 1;
      good = 0;
    }
    if (bad >= failureThreshold) target.tell('failure');
    if (good < successThreshold) continue;
    target.tell('success');
    if (kind === 'startup') return;
  }
}

// ---- stage two: restarts ----

const BASE_MS: Millis = 10_000;
const MOST_MS: Millis = 300_000;
const CALM_MS: Millis = 600_000;

export function afterExit(
  policy: v1.RestartPolicy,
  exits: readonly Exit[],
  now: Millis,
): Decision {
  const last = exits.at(-1);
  if (last === undefined) return { do: 'start' };
  const isOver = policy === 'Never'
    || (policy === 'OnFailure' && last.code === 0);
  if (isOver) return { do: 'leave' };
  const until = last.finishedAt + waitAfter(exits);
  return until <= now ? { do: 'start' } : { do: 'wait', until };
}

/** Nothing after the first end in a row, then 10, 20, 40 … 300 s. */
function waitAfter(exits: readonly Exit[]): Millis {
  let waitMs: Millis | undefined;
  for (const { startedAt, finishedAt } of exits) {
    const isFirst = waitMs === undefined || finishedAt - startedAt > CALM_MS;
    waitMs = isFirst ? 0 : Math.min(Math.max(BASE_MS, 2 * waitMs!), MOST_MS);
  }
  return waitMs ?? 0;
}

export function phaseOf({ spec }: v1.Pod, now: PodNow): v1.PodPhase {
  const hasFailed = (one: Container | undefined): boolean =>
    one?.restart === 'never' && one.exitCode !== 0;
  const inits = (spec.initContainers ?? []).map((each) => named(now, each));
  if (inits.some(hasFailed)) return 'Failed';
  const apps = spec.containers.map((each) => named(now, each));
  const hasBegun = apps.every((app) => app !== undefined
    && (app.state !== 'created' || app.restartCount > 0));
  if (!hasBegun) return 'Pending';
  const isOver = apps.every((app) => app?.restart === 'never');
  if (!isOver) return 'Running';
  return apps.some(hasFailed) ? 'Failed' : 'Succeeded';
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
