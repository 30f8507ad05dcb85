// Finds a Pod that is not ready and makes no progress, and works out what it is
// waiting for.

import { conditionOf } from '#engine';
import type { Millis, v1 } from '#engine';
import { dueBy, seconds } from '#kit';
import type { Failure, Run } from '#kit';
import { describeCrash, lastOf, processesOf, readyAt, stepsIn, stepsOf }
  from '../journal.ts';
import type { BoundPod, Process, Step } from '../journal.ts';

/** The time that the learner's kubelet gets between two steps of starting a
 *  Pod, including listing its containers. */
export const STEP_MS: Millis = 5_000;
/** The time allowed for a retry after a failed pull or a failed container.
 *  Other errors would only repeat, so they get no extra time. */
const RETRY_MS: Millis = 40_000;

interface Busy {
  readonly from: Millis;
  readonly to: Millis;
  /** How soon after this period the kubelet must take its next step in starting
   *  the Pod. */
  readonly ms: Millis;
  readonly entry?: Step | Process;
  /** A container whose failure keeps another from being started. */
  readonly culprit?: string;
}

/** Finds the first gap in the Pod's progress before it becomes ready. */
export function standstill(run: Run, bound: BoundPod): Failure | undefined {
  const { key, at, to } = bound;
  const end = readyAt(run, bound) ?? to;
  let last: Busy = { from: at, to: at, ms: STEP_MS };
  const over: Busy = { from: end, to: end, ms: 0 };
  const busy = busyTimes(run, bound).filter(({ from }) => from < end);
  for (const next of [...busy, over]) {
    const due = dueBy(run, last.to, last.ms);
    if (next.from > due && due < to) {
      const since = Math.max(last.to, ...run.begins.filter((begin) =>
        begin < due));
      return {
        expected: `${key} one step further by ${seconds(due)}`,
        happened: `nothing since ${seconds(since)}: ${
          describeProgress(run, bound, due)}`,
        at: due,
        ...blameFor(run, bound, last, due),
      };
    }
    if (next.to >= last.to) last = next;
  }
  return undefined;
}

/** Decides which part of the learner's code to blame for the lack of progress.
 *  A failed pull is not the learner's fault, but must be retried. In that case,
 *  the failure points at the line that skips the container, not at a runtime
 *  call. */
function blameFor(
  run: Run, { pod: { spec } }: BoundPod, { entry, culprit }: Busy, due: Millis,
): Pick<Failure, 'look' | 'about' | 'entries'> {
  const crash = describeCrash(run, due);
  const isPull = entry?.kind === 'cri' && entry.op === 'pullImage'
    && entry.result === 'error';
  if (isPull && culprit === undefined && crash === undefined) {
    const { container = '' } = entry;
    const { image = '' } = [...spec.initContainers ?? [], ...spec.containers]
      .find(({ name }) => name === container) ?? {};
    return { look: `who tries ${container} again`, about: [container, image] };
  }
  return {
    look: crash ?? (culprit === undefined
      ? 'what your syncPod does when it is called'
      : `who has to wait for ${culprit}`),
    ...entry === undefined ? {} : { entries: [entry] },
  };
}

/** The periods in which the Pod made progress. Pulls for other Pods count too,
 *  because the node pulls one image at a time. */
function busyTimes(run: Run, bound: BoundPod): readonly Busy[] {
  const steps = stepsIn(run).filter(({ op, pod }) =>
    pod === bound.key || op === 'pullImage');
  const processes = processesOf(run, bound);
  const times = [
    ...steps.map((entry): Busy => ({
      from: entry.sentAt / 1000, to: entry.at / 1000, entry,
      ...timeoutAfter(run, bound, entry),
    })),
    ...processes.filter(({ what }) => what === 'exited').map((entry): Busy => {
      const start = processes.findLast((each) => each.what === 'started'
        && each.container === entry.container && each.index < entry.index);
      return {
        from: (start ?? entry).at / 1000, to: entry.at / 1000, entry,
        ms: entry.exitCode === 0 ? STEP_MS : RETRY_MS,
      };
    }),
  ];
  const stillRuns = runningInit(run, bound, processes);
  return [...times, ...stillRuns].filter(({ to }) => to >= bound.at)
    .sort((a, b) => a.from - b.from);
}

/** Returns how soon the kubelet's next runtime call for the Pod must follow
 *  `step`. The retry of a failed call may be delayed, but that must not delay
 *  containers that have not been tried yet. */
function timeoutAfter(
  run: Run, bound: BoundPod, step: Step,
): Pick<Busy, 'ms' | 'culprit'> {
  const { container, pod, index, result } = step;
  const ms = timeoutFor(step);
  const names = bound.pod.spec.containers.map(({ name }) => name);
  if (pod !== bound.key || !names.includes(container ?? '')) return { ms };
  const last = new Map(stepsOf(run, bound)
    .filter((each) => each.index <= index)
    .map((each) => [each.container, each]));
  const tried = names.flatMap((name) => last.get(name) ?? []);
  if (tried.length === names.length) {
    return { ms: Math.max(...tried.map(timeoutFor)) };
  }
  return result === 'ok' ? { ms } : { ms: STEP_MS, culprit: container! };
}

function timeoutFor({ op, result }: Step): Millis {
  return op === 'pullImage' && result === 'error' ? RETRY_MS : STEP_MS;
}

/** An init container that is still running when the simulation ends explains
 *  why its Pod is waiting. */
function runningInit(
  run: Run, { pod }: BoundPod, processes: readonly Process[],
): Busy[] {
  return (pod.spec.initContainers ?? []).flatMap(({ name }): Busy[] => {
    const last = lastOf(processes, name, run.endedAt);
    return last?.what === 'started'
      ? [{ from: last.at / 1000, to: run.endedAt, ms: STEP_MS }] : [];
  });
}

/** Describes how far the Pod's startup has gotten at the time `at`, for a
 *  failure message. */
function describeProgress(run: Run, bound: BoundPod, at: Millis): string {
  const steps = stepsOf(run, bound).filter((step) => step.at / 1000 <= at);
  const last = steps.at(-1);
  const object = run.objectAt<v1.Pod>('pods', bound.key, at);
  if (last === undefined) {
    const stands = conditionOf(object ?? {}, 'PodReadyToStartContainers');
    return stands?.status === 'True' ? 'its sandbox stands'
      : 'it is bound, and has no sandbox';
  }
  const name = last.container === undefined ? '' : ` of ${last.container}`;
  if (last.result === 'error') return `${last.op}${name} failed`;
  if (last.op !== 'startContainer') {
    return `the last step was ${last.op}${name}`;
  }
  return `${last.container} was started, and the Pod says ${
    object?.status.phase}, Ready ${
    conditionOf(object ?? {}, 'Ready')?.status ?? 'nothing'}`;
}
