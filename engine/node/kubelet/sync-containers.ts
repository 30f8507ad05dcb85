// Makes the runtime match a Pod: sandbox, init containers, containers.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go (SyncPod). Same
// order.

import type { Process } from '../../kernel/process.ts';
import { formatDuration } from '../../machinery/api/duration.ts';
import { isApiError } from '../../machinery/api/errors.ts';
import type { Millis } from '../../machinery/api/meta.ts';
import { parseTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { backoffKey, nextStart } from './backoff.ts';
import type { ContainerStatus, Sandbox } from './cri.ts';
import type { StartFailure } from './container-status.ts';
import { containerEvent, formatPod } from './events.ts';
import { rpcText } from './images.ts';
import { sandboxConfig } from './pod-dns.ts';
import { podActions } from './pod-actions.ts';
import type { PodActions } from './pod-actions.ts';
import type { PodServices } from './pod-services.ts';
import { generateStatus } from './pod-services.ts';
import { resizeContainers } from './resize-containers.ts';
import { removeAll, restartsAll } from './restart-all-containers.ts';
import { findHandler } from './runtime-class.ts';
import { idWithRuntime, newestOf, readySandbox, statusNamed }
  from './runtime-pod.ts';
import { OVER, startContainer } from './start-container.ts';
import { graceSecondsOf, killContainer, PodKiller } from './termination.ts';

/** The Pod a sync is about, and what the last one could not start. */
export interface Synced {
  readonly uid: string;
  readonly pod: v1.Pod;
  readonly failures: Map<string, StartFailure>;
}

export interface SyncResult {
  /** Whether anything was started, ended or made. */
  readonly hasActed: boolean;
  readonly hasFailed: boolean;
  /** When nothing but waiting is to be done: until then. */
  readonly retryMs?: Millis;
}

/** Failures after which there is a container that was not there before. */
const LEFT_BEHIND = ['RunContainerError', 'PostStartHookError'];
/** A wait for a back-off is looked after this often. */
export const BACKOFF_LOOK_MS: Millis = 60_000;

export function* syncContainers(
  services: PodServices,
  synced: Synced,
  isOver: () => boolean,
): Process<SyncResult> {
  const { pleg, ctx } = services;
  const { uid, pod } = synced;
  const runtime = pleg.get(uid);
  if (readySandbox(runtime) && restartsAll(pod, runtime)) {
    yield* removeAll(services, pod);
    return { hasActed: true, hasFailed: false };
  }
  const actions = actionsFor(services, synced);
  if (actions.killPod) {
    yield* new PodKiller(ctx, pod, graceSecondsOf(pod) * 1_000).run(runtime);
    return { hasActed: true, hasFailed: false };
  }
  let sandbox = readySandbox(runtime);
  if (actions.createSandbox) {
    sandbox = yield* createSandbox(services, synced);
    if (sandbox === undefined) return { hasActed: false, hasFailed: true };
  }
  if (isOver()) return { hasActed: false, hasFailed: false };
  if (actions.kill.length > 0) yield* killSome(services, pod, actions);
  const isUnresized = yield* resizeContainers(services, pod);
  const result
    = yield* startAll(services, synced, actions, sandbox!, isOver);
  if (!services.resizes.isUnderWay(uid)) return result;
  const hasFailed = result.hasFailed || isUnresized;
  return { ...result, hasActed: true, hasFailed };
}

/** Whether a sync would start or end anything now: an app whose sidecar runs
 *  at last, or a container that ended while the others were started. */
export function hasWork(services: PodServices, synced: Synced): boolean {
  const { createSandbox: isNew, killPod, kill, start }
    = actionsFor(services, synced);
  return isNew || killPod || kill.length + start.length > 0
    || services.resizes.isUnderWay(synced.uid);
}

function actionsFor(
  { pleg, probes, writer, resizes }: PodServices,
  { uid, pod }: Synced,
): PodActions {
  const runtime = pleg.get(uid);
  return podActions(pod, runtime, {
    isStarted: (_pod, { id }) => {
      const { initContainerStatuses = [] } = writer.get(uid) ?? {};
      const containerID = idWithRuntime(runtime, id);
      return initContainerStatuses.some((each) =>
        each.containerID === containerID && each.started === true);
    },
    problem: (_pod, { id }) => {
      const name = idWithRuntime(runtime, id);
      if (probes.result(name, 'liveness') === 'failure') return 'liveness';
      return probes.result(name, 'startup') === 'failure'
        ? 'startup' : undefined;
    },
    isResized: (_pod, { name }) => resizes.due(uid, name) === 'restart',
  });
}

/** Ends the containers that a probe has given up. True if there were any. */
export function* endUnhealthy(
  services: PodServices,
  synced: Synced,
): Process<boolean> {
  const actions = actionsFor(services, synced);
  const kill = actions.kill.filter(({ probe }) => probe !== undefined);
  yield* killSome(services, synced.pod, { ...actions, kill });
  return kill.length > 0;
}

function* killSome(
  { ctx }: PodServices,
  pod: v1.Pod,
  { kill }: PodActions,
): Process {
  for (const { now, container, message, probe } of kill) {
    const own = probe === undefined ? undefined
      : container[`${probe}Probe`]?.terminationGracePeriodSeconds;
    const seconds = own ?? graceSecondsOf(pod);
    yield* killContainer(ctx, pod, container, now, seconds * 1_000, message);
  }
}

function* createSandbox(
  services: PodServices,
  { uid, pod, failures }: Synced,
): Process<Sandbox | undefined> {
  const { ctx, pleg, writer } = services;
  const runtime = pleg.get(uid);
  const [last] = runtime.sandboxes;
  const { events } = ctx.client;
  if (last !== undefined) {
    events.event(pod, 'Normal', 'SandboxChanged',
      'Pod sandbox changed, it will be killed and re-created.');
    yield* new PodKiller(ctx, pod, graceSecondsOf(pod) * 1_000).run(runtime);
  }
  const fail = (why: string): undefined => {
    events.event(pod, 'Warning', 'FailedCreatePodSandBox',
      `Failed to create pod sandbox: ${why}`);
    writer.set(pod, generateStatus(services, pod, failures, false));
  };
  const attempt = (last?.metadata.attempt ?? -1) + 1;
  const found = yield* findHandler(ctx.client, pod);
  if ('problem' in found) return fail(found.problem);
  try {
    const id = yield* ctx.cri.runPodSandbox(
      sandboxConfig(pod, attempt), found.handler,
    );
    const made = yield* pleg.refresh(uid, id);
    tellReady(services, pod, failures);
    return readySandbox(made);
  } catch (error) {
    if (!isApiError(error)) throw error;
    return fail(rpcText(error.reason, error.message));
  }
}

/** Of a fresh sandbox only its readiness is told, not yet its address. */
function tellReady(
  services: PodServices,
  pod: v1.Pod,
  failures: Synced['failures'],
): void {
  const fresh = generateStatus(services, pod, failures, false);
  const had = services.writer.get(pod.metadata.uid)?.podIP;
  services.writer.set(pod, had !== undefined ? fresh
    : { ...fresh, podIP: undefined, podIPs: undefined } as v1.PodStatus);
}

function* startAll(
  services: PodServices,
  { uid, pod, failures }: Synced,
  { start, kill, createSandbox: isFresh }: PodActions,
  sandbox: Sandbox,
  isOver: () => boolean,
): Process<SyncResult> {
  const { pleg } = services;
  let hasActed = isFresh || kill.length > 0;
  let hasFailed = false;
  let retryMs: Millis | undefined;
  for (const container of start) {
    if (isOver()) break;
    const { name } = container;
    const now = newestOf(pleg.get(uid), name);
    const ended = pleg.get(uid).containers.find((each) =>
      each.name === name && each.state === 'CONTAINER_EXITED');
    const wait = backOff(services, pod, container, ended);
    if (wait !== undefined) {
      failures.set(name, wait.failure);
      retryMs = Math.min(retryMs ?? Infinity, wait.leftMs, BACKOFF_LOOK_MS);
      continue;
    }
    const made = now?.state === 'CONTAINER_CREATED' ? now.id : undefined;
    const failure = yield* startContainer(
      services, pod, container, sandbox, attemptOf(services, pod, name, now),
      isOver, made,
    );
    if (failure === OVER) break;
    if (failure === undefined) {
      failures.delete(name);
      services.resizes.done(uid, name);
      hasActed = true;
    } else {
      failures.set(name, failure);
      hasFailed = true;
      hasActed ||= LEFT_BEHIND.includes(failure.reason);
    }
  }
  // A real failure is looked at again sooner or later than a mere wait.
  if (hasFailed || retryMs === undefined) return { hasActed, hasFailed };
  return { hasActed, hasFailed, retryMs };
}

/** Whether a container has to wait after the end of its last run, and why. A
 *  start that is allowed lengthens the next wait. What a probe has just
 *  ended is judged by the run before. */
function backOff(
  { ctx, backoffs }: PodServices,
  pod: v1.Pod,
  container: v1.Container,
  ended: ContainerStatus | undefined,
): { failure: StartFailure; leftMs: Millis } | undefined {
  if (ended === undefined) return undefined;
  const { name } = container;
  const id = backoffKey(pod, container);
  const date = parseTime(ctx.clock.microDate());
  const endedAt = parseTime(ended.finishedAt ?? ended.createdAt);
  const step = backoffs.get(id);
  const leftMs = nextStart(step, endedAt) - date;
  if (leftMs <= 0) {
    backoffs.step(id, endedAt, date);
    return undefined;
  }
  containerEvent(ctx, pod, name, 'Warning', 'BackOff',
    `Back-off restarting failed container ${name} in pod ${formatPod(pod)}`);
  const message = `back-off ${formatDuration(step!.waitMs)} restarting failed `
    + `container=${name} pod=${formatPod(pod)}`;
  return { failure: { reason: 'CrashLoopBackOff', message }, leftMs };
}

/** How many there were before. If the runtime has forgotten, the API may
 *  know: a status without a container counts the next one already. */
function attemptOf(
  { writer }: PodServices,
  { status, metadata: { uid } }: v1.Pod,
  name: string,
  now: ContainerStatus | undefined,
): number {
  if (now !== undefined) return now.attempt + 1;
  const old = statusNamed(writer.get(uid) ?? status, name);
  if (old === undefined) return 0;
  return old.containerID === undefined
    ? old.restartCount : old.restartCount + 1;
}
