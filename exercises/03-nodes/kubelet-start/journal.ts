// What the checks read out of a run: the Pods of the learner's node, what the
// runtime was asked for, and which processes ran.

import { conditionOf, isFinished } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import { storedIn } from '#kit';
import type { Run } from '#kit';

/** A Pod from its binding to this node on. */
export interface BoundPod {
  readonly key: Key;
  readonly pod: v1.Pod;
  readonly at: Millis;
  /** When it was asked to go; the run's end if it was not. */
  readonly to: Millis;
}

export function podsIn(run: Run): readonly BoundPod[] {
  const nodeName = run.actor.slice(run.actor.indexOf('/') + 1);
  return storedIn(run, 'pods').flatMap((entry): BoundPod[] => {
    const pod = entry.after as v1.Pod | undefined;
    const before = entry.before as v1.Pod | undefined;
    const isNew = pod?.spec.nodeName === nodeName
      && before?.spec.nodeName === undefined;
    if (!isNew) return [];
    const end = storedIn(run, 'pods').find((each) =>
      each.index > entry.index && each.key === entry.key
      && (each.after === undefined
        || each.after.metadata.deletionTimestamp !== undefined));
    return [{
      key: entry.key, pod, at: entry.at / 1000,
      to: end === undefined ? run.endedAt : end.at / 1000,
    }];
  });
}

/** What the learner's kubelet wrote about a Pod, with what it said before. */
export function reportsOf(run: Run, { key, at, to }: BoundPod) {
  return storedIn(run, 'pods').filter((entry) => entry.key === key
    && entry.by === run.actor && entry.at / 1000 >= at
    && entry.at / 1000 <= to);
}

export type Step = ReturnType<typeof stepsIn>[number];

/** What the runtime was asked for and has answered. */
export function stepsIn(run: Run) {
  return run.of('cri').filter(({ actor }) => actor === run.actor);
}

export function stepsOf(run: Run, { key, at, to }: BoundPod): readonly Step[] {
  return stepsIn(run).filter((step) => step.pod === key
    && step.sentAt / 1000 >= at && step.sentAt / 1000 <= to);
}

export type Process = ReturnType<typeof processesIn>[number];

function processesIn(run: Run) {
  return run.of('process').filter(({ what }) => what !== 'signalled');
}

/** Starts and ends of a Pod's containers. */
export function processesOf(
  run: Run, { key, at, to }: BoundPod,
): readonly Process[] {
  return processesIn(run).filter((entry) => entry.pod === key
    && entry.at / 1000 >= at && entry.at / 1000 <= to);
}

/** What a container last did by then; undefined: it was never started. */
export function lastOf(
  processes: readonly Process[], container: string, at: Millis,
): Process | undefined {
  return processes.findLast((each) =>
    each.container === container && each.at / 1000 <= at);
}

/** When the Pod was first said to be running and ready, or to be over. Whoever
 *  has a readiness probe need only run: probes are the work of a later stage,
 *  whose starter has none yet. */
export function readyAt(run: Run, bound: BoundPod): Millis | undefined {
  const isProbed = bound.pod.spec.containers.some(({ readinessProbe }) =>
    readinessProbe !== undefined);
  const entry = storedIn(run, 'pods').find(({ key, after, at }) => {
    if (key !== bound.key || at / 1000 < bound.at) return false;
    const pod = after as v1.Pod | undefined;
    return pod !== undefined && (isFinished(pod)
      || (pod.status.phase === 'Running'
        && (isProbed || conditionOf(pod, 'Ready')?.status === 'True')));
  });
  return entry === undefined ? undefined : entry.at / 1000;
}

/** Whether the runtime refused it because there is one already. */
export function isDuplicate({ result, detail = '' }: Step): boolean {
  return result === 'error' && detail.includes('failed to reserve');
}

/** The crashes of the learner's kubelet, with the step that each one hit. */
export function crashBefore(run: Run, at: Millis) {
  return run.of('fault').findLast((fault) => fault.what === 'crash'
    && fault.target === run.actor && fault.at / 1000 <= at);
}

const STEP_DESCRIPTIONS: Readonly<Record<string, string>> = {
  runPodSandbox: 'the sandbox stood', pullImage: 'the image was there',
  createContainer: 'a container was made', startContainer: 'a container ran',
};

/** 'killed at 3.1s, after the image was there': which step was lost. */
export function describeCrash(run: Run, at: Millis): string | undefined {
  const crash = crashBefore(run, at);
  if (crash === undefined) return undefined;
  const [when = '', method = ''] = (crash.when ?? '').split(' ');
  const step = STEP_DESCRIPTIONS[method.slice(method.indexOf('.') + 1)];
  const time = `${(crash.at / 1e6).toFixed(1)}s`;
  if (when === '') return `your kubelet was killed at ${time}`;
  return `your kubelet was killed at ${time}, ${when} ${
    step ?? 'it wrote the status'}`;
}

// ---- evidence that the kubelet acted: doing nothing proves no check ----

export function hasSandbox(run: Run): boolean {
  return stepsIn(run).some((step) => isDone(step, 'runPodSandbox'));
}

function isDone({ op, result }: Step, wanted: string): boolean {
  return op === wanted && result === 'ok';
}

/** An app's container has started after the last init container ended well. */
export function hasRunInits(run: Run): boolean {
  return podsIn(run).some((bound) => {
    const { initContainers = [], containers } = bound.pod.spec;
    const processes = processesOf(run, bound);
    return initContainers.length > 0 && processes.some((each) =>
      each.what === 'started'
      && containers.some(({ name }) => name === each.container));
  });
}

/** A container was made of an image that was asked for. */
export function hasPulled(run: Run): boolean {
  return podsIn(run).some((bound) => {
    const steps = stepsOf(run, bound);
    return steps.some((pull) => isDone(pull, 'pullImage')
      && steps.some((made) => isDone(made, 'createContainer')
        && made.container === pull.container && made.index > pull.index));
  });
}

/** The Pod was said to be running and ready. */
export function hasReported(run: Run): boolean {
  return podsIn(run).some((bound) => reportsOf(run, bound).some(({ after }) => {
    const pod = after as v1.Pod | undefined;
    return pod?.status.phase === 'Running'
      && conditionOf(pod, 'Ready')?.status === 'True';
  }));
}

/** A Pod that was begun before a crash had a container started after it. */
export function hasResumed(run: Run): boolean {
  return podsIn(run).some((bound) => {
    const steps = stepsOf(run, bound);
    return steps.some((step) => {
      const crash = crashBefore(run, step.sentAt / 1000);
      return isDone(step, 'startContainer') && crash !== undefined
        && steps.some(({ sentAt }) => sentAt < crash.at);
    });
  });
}

/** The last two ends of a container before it started this time. */
export function exitsBefore(
  processes: readonly Process[], start: Process,
): readonly Process[] {
  return processes.filter(({ index, container, what }) => index < start.index
    && container === start.container && what === 'exited').slice(-2);
}

/** A container has started again. */
export function hasRestarted(run: Run): boolean {
  return podsIn(run).some((bound) => {
    const processes = processesOf(run, bound);
    return processes.some((each) => each.what === 'started'
      && exitsBefore(processes, each).length > 0);
  });
}
