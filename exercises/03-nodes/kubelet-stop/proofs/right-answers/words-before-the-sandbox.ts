// Says how it ended as soon as that is clear, then gives the address back.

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
  const { cri, client, report } = ctx;
  const { initContainers = [], containers } = pod.spec;
  const begun = await cri.list();
  const ends = containers.map((each) => letGo(pod, each, begun, ctx));
  for (const init of initContainers) {
    if (!isSidecar(init)) ends.push(letGo(pod, init, begun, ctx));
  }
  await Promise.all(ends);
  for (const sidecar of initContainers.filter(isSidecar).reverse()) {
    await letGo(pod, sidecar, begun, ctx);
  }
  const ended = await cri.list();
  const isBad = containers.some((each) => named(ended, each)?.exitCode !== 0);
  await report({ phase: isBad ? 'Failed' : 'Succeeded', ready: false });
  if (ended.sandbox !== undefined) await cri.stopPodSandbox(ended.sandbox);
  await client.pods.delete(keyOf(pod), {
    preconditions: { uid: pod.metadata.uid }, gracePeriodSeconds: 0,
  });
}

async function letGo(
  { metadata }: v1.Pod,
  container: v1.Container,
  now: PodNow,
  { cri, clock }: LastContext,
): Promise<void> {
  const found = named(now, container);
  if (found?.state !== 'running') return;
  const by = parseTime(metadata.deletionTimestamp!);
  const left = (): Millis =>
    Math.max(by - parseTime(clock.microDate()), 2_000);
  await cri.preStop(found.id, container, left());
  await cri.stopContainer(found.id, container, left());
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
