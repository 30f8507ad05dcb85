// What the checks read out of a run: the Pods of the learner's node, what the
// runtime was asked for, and which processes ran.

import { conditionOf, isFinished } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import type { Run } from '#kit';

/** A Pod from its binding to this node on. */
export interface Bound {
  readonly key: Key;
  readonly pod: v1.Pod;
  readonly at: Millis;
  /** When it was asked to go; the run's end if it was not. */
  readonly to: Millis;
}

export function podsIn(run: Run): readonly Bound[] {
  const nodeName = run.actor.slice(run.actor.indexOf('/') + 1);
  return storedPods(run).flatMap((entry): Bound[] => {
    const pod = entry.after as v1.Pod | undefined;
    const before = entry.before as v1.Pod | undefined;
    const isNew = pod?.spec.nodeName === nodeName
      && before?.spec.nodeName === undefined;
    if (!isNew) return [];
    const end = storedPods(run).find((each) =>
      each.index > entry.index && each.key === entry.key
      && (each.after === undefined
        || each.after.metadata.deletionTimestamp !== undefined));
    return [{
      key: entry.key, pod, at: entry.at / 1000,
      to: end === undefined ? run.endedAt : end.at / 1000,
    }];
  });
}

function storedPods(run: Run) {
  return run.of('stored').filter(({ resource }) => resource === 'pods');
}

/** What the learner's kubelet wrote about a Pod, with what it said before. */
export function reportsOf(run: Run, { key, at, to }: Bound) {
  return storedPods(run).filter((entry) => entry.key === key
    && entry.by === run.actor && entry.at / 1000 >= at
    && entry.at / 1000 <= to);
}

export type Step = ReturnType<typeof stepsIn>[number];

/** What the runtime was asked for and has answered. */
export function stepsIn(run: Run) {
  return run.of('cri').filter(({ actor }) => actor === run.actor);
}

export function stepsOf(run: Run, { key, at, to }: Bound): readonly Step[] {
  return stepsIn(run).filter((step) => step.pod === key
    && step.sentAt / 1000 >= at && step.sentAt / 1000 <= to);
}

export type Process = ReturnType<typeof processesIn>[number];

function processesIn(run: Run) {
  return run.of('process').filter(({ what }) => what !== 'signalled');
}

/** Starts and ends of a Pod's containers. */
export function processesOf(
  run: Run, { key, at, to }: Bound,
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
export function readyAt(run: Run, bound: Bound): Millis | undefined {
  const isProbed = bound.pod.spec.containers.some(({ readinessProbe }) =>
    readinessProbe !== undefined);
  const entry = storedPods(run).find(({ key, after, at }) => {
    if (key !== bound.key || at / 1000 < bound.at) return false;
    const pod = after as v1.Pod | undefined;
    return pod !== undefined && (isFinished(pod)
      || (pod.status.phase === 'Running'
        && (isProbed || conditionOf(pod, 'Ready')?.status === 'True')));
  });
  return entry === undefined ? undefined : entry.at / 1000;
}

/** Whether the runtime refused it because there is one already. */
export function isTaken({ result, detail = '' }: Step): boolean {
  return result === 'error' && detail.includes('failed to reserve');
}

/** The crashes of the learner's kubelet, with the step that each one hit. */
export function crashBefore(run: Run, at: Millis) {
  return run.of('fault').findLast((fault) => fault.what === 'crash'
    && fault.target === run.actor && fault.at / 1000 <= at);
}

const WORDS: Readonly<Record<string, string>> = {
  runPodSandbox: 'the sandbox stood', pullImage: 'the image was there',
  createContainer: 'a container was made', startContainer: 'a container ran',
};

/** 'killed at 3.1s, after the image was there': which step was lost. */
export function crashText(run: Run, at: Millis): string | undefined {
  const crash = crashBefore(run, at);
  if (crash === undefined) return undefined;
  const [when = '', method = ''] = (crash.when ?? '').split(' ');
  const step = WORDS[method.slice(method.indexOf('.') + 1)];
  const time = `${(crash.at / 1e6).toFixed(1)}s`;
  if (when === '') return `your kubelet was killed at ${time}`;
  return `your kubelet was killed at ${time}, ${when} ${
    step ?? 'it wrote the status'}`;
}
