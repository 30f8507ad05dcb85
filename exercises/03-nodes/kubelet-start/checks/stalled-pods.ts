// Finds a Pod that is not ready and makes no progress, and works out what it is
// waiting for.

import { conditionOf } from '#engine';
import type { Millis, v1 } from '#engine';
import { dueBy, seconds } from '#kit';
import type { Failure, Run } from '#kit';
import {
  describeCrash, isRefused, lacksImage, lastOf, processesOf, readyAt, stepsIn,
  stepsOf,
} from '../journal.ts';
import type { BoundPod, Process, Step } from '../journal.ts';

/** The time that the learner's kubelet gets between two steps of starting a
 *  Pod, including listing its containers. */
export const STEP_MS: Millis = 5_000;
/** The time allowed for a retry after a failed pull or a failed container.
 *  Errors that the learner's code caused would only repeat, so they get no
 *  extra time. */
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
        expected: `your kubelet to take the next step for Pod ${key} by ${
          seconds(due)}`,
        happened: `it has made no progress since ${seconds(since)}, and ${
          describeProgress(run, bound, due)}`,
        at: due,
        ...blameFor(run, bound, last, due),
      };
    }
    // Another Pod's pull does not cut short this Pod's wait for a retry,
    // whichever of the two began first.
    const isOther = ({ entry }: Busy): boolean =>
      entry !== undefined && entry.pod !== key;
    const isDueSooner = next.to + next.ms < last.to + last.ms;
    if (isOther(next) && isDueSooner) continue;
    if (next.to >= last.to || (isOther(last) && !isDueSooner)) last = next;
  }
  return undefined;
}

/** Decides which part of the learner's code to blame for the lack of progress.
 *  A failed pull is not the learner's fault, but must be retried. In that case,
 *  the failure points at the line that skips the container, not at a runtime
 *  call. */
function blameFor(
  run: Run, bound: BoundPod, { entry, culprit }: Busy, due: Millis,
): Pick<Failure, 'look' | 'about' | 'entries'> {
  const { spec } = bound.pod;
  const crash = describeCrash(run, due);
  const isPull = entry?.kind === 'cri' && entry.op === 'pullImage'
    && entry.result === 'error';
  if (isPull && culprit === undefined && crash === undefined) {
    const { container = '' } = entry;
    const { image = '' } = [...spec.initContainers ?? [], ...spec.containers]
      .find(({ name }) => name === container) ?? {};
    return {
      look: `whether a later call retries the pull for container ${container}`,
      about: [container, image],
    };
  }
  return {
    look: crash ?? (culprit === undefined ? nextStep(run, bound, due)
      : `whether you go on to the other containers when ${culprit} fails`),
    ...entry === undefined ? {} : { entries: [entry] },
  };
}

/** Names the step that the Pod is waiting for at the time `at`. */
function nextStep(run: Run, bound: BoundPod, at: Millis): string {
  const last = stepsOf(run, bound).findLast((step) => step.at / 1000 <= at);
  if (last === undefined) return 'whether you create a sandbox for a new Pod';
  if (last.result === 'error') {
    return `whether the arguments to ${last.op} come from this Pod's current `
      + 'ctx.cri.list(), and whether you retry it';
  }
  const processes = processesOf(run, bound);
  const { initContainers = [], containers } = bound.pod.spec;
  const next = [...initContainers, ...containers].find((each) => {
    const state = lastOf(processes, each.name, at);
    return state === undefined || (state.what === 'exited'
      && (state.exitCode !== 0 || containers.includes(each)));
  });
  return next === undefined
    ? 'whether you call ctx.report once all the containers have started'
    : `what keeps you from starting container ${next.name}`;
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
  const timeoutFor = (each: Step): Millis =>
    (mayRetryLater(run, bound, each) ? RETRY_MS : STEP_MS);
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

/** Whether a call failed for a reason that the learner's code did not cause: a
 *  failed pull, a missing image that it must not pull, or an injected fault. */
function mayRetryLater(run: Run, { pod }: BoundPod, step: Step): boolean {
  if (step.result !== 'error') return false;
  const { initContainers = [], containers } = pod.spec;
  const isUnpullable = [...initContainers, ...containers].some((each) =>
    each.name === step.container && each.imagePullPolicy === 'Never');
  return step.op === 'pullImage' || (isUnpullable && lacksImage(step))
    || isRefused(run, step);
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
    return stands?.status === 'True' ? 'no container has started'
      : 'the Pod has no sandbox';
  }
  const name = last.container === undefined ? ''
    : ` for container ${last.container}`;
  if (last.result === 'error') return `${last.op}${name} failed`;
  if (last.op !== 'startContainer') {
    return `its last call was ${last.op}${name}`;
  }
  return `the Pod is ${object?.status.phase} and not ready, although ${
    last.container} has started`;
}
