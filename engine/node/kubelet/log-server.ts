// Serves the logs of this node's containers, as for `kubectl logs`.
// Upstream: pkg/kubelet/kubelet_pods.go (GetKubeletContainerLogs) and
// pkg/kubelet/kuberuntime/logs. The errors match upstream's. Unlike upstream, a
// client follows a log by polling from the last position that it read.

import type { Process } from '../../kernel/process.ts';
import { badRequest, isNotFound } from '../../machinery/api/errors.ts';
import { formatMicroTime, parseTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { LogOptions, LogOutcome }
  from '../../machinery/contract/component.ts';
import type { LogLine } from './cri.ts';
import type { PodServices } from './pod-services.ts';
import { statusNamed } from './runtime-pod.ts';

export interface LogRequest {
  readonly log: LogOptions & {
    /** The Pod's UID. */
    readonly uid: string;
    readonly pod: string;
    readonly container: string;
  };
}

export function* readLog(
  { ctx, writer }: Pick<PodServices, 'ctx' | 'writer'>,
  request: LogRequest['log'],
): Process<LogOutcome> {
  const { uid, pod, timestamps = false, limitBytes } = request;
  const status = writer.get(uid);
  if (status === undefined) throw badRequest(`pod "${pod}" not found`);
  const containerID = containerIdOf(status, request);
  const { tailLines, from, waitMs } = request;
  const since = sinceOf(ctx.clock.date(), request);
  const query = {
    ...(tailLines !== undefined && { tailLines }),
    ...(since !== undefined && { since }),
    ...(from !== undefined && { from }),
    ...(waitMs !== undefined && { waitMs }),
  };
  try {
    const id = containerID.replace(/^\w+:\/\//, '');
    const { lines, next, isOver } = yield* ctx.cri.containerLog(id, query);
    const text = lines.map((line) => shown(line, timestamps)).join('');
    return { text: text.slice(0, limitBytes), next, isOver };
  } catch (error) {
    if (!isNotFound(error)) throw error;
    const text = `unable to retrieve container logs for ${containerID}`;
    return { text, next: 0, isOver: true };
  }
}

/** Formats a log line. Timestamps are padded to nine fractional digits,
 *  although the clock has only microseconds. */
function shown({ at, text }: LogLine, hasTime: boolean): string {
  return hasTime ? `${at.slice(0, -1)}000Z ${text}` : text;
}

function sinceOf(
  now: string,
  { sinceSeconds, sinceTime }: LogOptions,
): string | undefined {
  if (sinceSeconds === undefined && sinceTime === undefined) return undefined;
  const since = sinceSeconds === undefined
    ? parseTime(sinceTime!) : parseTime(now) - sinceSeconds * 1_000;
  // Drop the final Z, so that a log line with exactly this timestamp sorts
  // after the returned string.
  return formatMicroTime(since).slice(0, -1);
}

/** Returns the ID of the container whose log is requested. That is the current
 *  instance, or the previous instance if `previous` is set. Throws BadRequest
 *  if there is no such instance. */
function containerIdOf(
  status: v1.PodStatus,
  { pod, container, previous = false }: LogRequest['log'],
): string {
  const what = `container "${container}" in pod "${pod}"`;
  const found = statusNamed(status, container);
  if (found === undefined) throw badRequest(`${what} is not available`);
  const { state = {}, lastState, containerID = '' } = found;
  const last = lastState?.terminated?.containerID;
  if (previous) {
    if (last) return last;
    throw badRequest(`previous terminated ${what} not found`);
  }
  if (state.running !== undefined) return containerID;
  const ended = state.terminated?.containerID || last;
  if (ended) return ended;
  if (state.terminated !== undefined || lastState?.terminated !== undefined) {
    throw badRequest(`${what} is terminated`);
  }
  throw badRequest(`${what} is waiting to start${whyWaiting(state.waiting)}`);
}

function whyWaiting(waiting: v1.ContainerState['waiting']): string {
  switch (waiting?.reason) {
    case undefined: return ' - no logs yet';
    case 'ErrImagePull': return ": image can't be pulled";
    case 'ImagePullBackOff': return ': trying and failing to pull image';
    default: return `: ${waiting!.reason}`;
  }
}
