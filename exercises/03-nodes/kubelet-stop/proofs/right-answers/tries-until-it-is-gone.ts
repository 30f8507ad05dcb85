// Does not mind whether somebody else was quicker with the object.

import { isSidecar, keyOf, parseTime } from '#engine';
import type { ComponentContext, Millis, v1 } from '#engine';
import type {
  Container, Decision, Exit, KubeletContext, LastContext, PodNow, ProbeKind,
  ProbeResult, SandboxId, Target,
} from '../../contract.ts';

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const { cri, client, report, clock } = ctx;
  const dueAt = parseTime(pod.metadata.deletionTimestamp!);
  const grace = (): Millis => {
    const left = dueAt - parseTime(clock.microDate());
    return left > 2_000 ? left : 2_000;
  };
  const { sandbox, containers } = await cri.list();
  const endOf = async (spec: v1.Container): Promise<void> => {
    const it = containers.find((each) => each.name === spec.name);
    if (it === undefined || it.state !== 'running') return;
    await cri.preStop(it.id, spec, grace());
    await cri.stopContainer(it.id, spec, grace());
  };
  const inits = pod.spec.initContainers ?? [];
  await Promise.all(
    [...pod.spec.containers, ...inits].map((spec) =>
      (isSidecar(spec) ? undefined : endOf(spec))),
  );
  for (let i = inits.length - 1; i >= 0; i -= 1) await endOf(inits[i]!);
  if (sandbox) await cri.stopPodSandbox(sandbox);
  let phase: v1.PodPhase = 'Succeeded';
  const last = await cri.list();
  for (const { name } of pod.spec.containers) {
    const it = last.containers.find((each) => each.name === name);
    if (it?.exitCode !== 0) phase = 'Failed';
  }
  await report({ phase, ready: false });
  try {
    await client.pods.delete(keyOf(pod), {
      gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid },
    });
  } catch (error) {
    const { reason } = error as { reason?: string };
    if (reason !== 'NotFound' && reason !== 'Conflict') throw error;
  }
}

// ---- stage three: probes ----

export async function probeLoop(
  kind: ProbeKind,
  probe: v1.Probe,
  target: Target,
  { clock }: ComponentContext,
): Promise<void> {
  const { initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  const { successThreshold = 1, failureThreshold = 3 } = probe;
  let last: ProbeResult | undefined;
  let inRow = 0;
  await clock.sleep(initialDelaySeconds * 1_000);
  while (!target.isOver) {
    // A startup probe is for before, the others are for after.
    if (kind === 'startup' || target.hasStarted) {
      const result = await target.ask();
      inRow = result === last ? inRow + 1 : 1;
      last = result;
      const enough = result === 'success' ? successThreshold : failureThreshold;
      if (inRow >= enough) target.tell(result);
      if (inRow >= enough && kind === 'startup') return;
    }
    await clock.sleep(periodSeconds * 1_000);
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
    // A sidecar runs beside all that follow.
    if (isSidecar(container) && now?.state === 'running') continue;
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
