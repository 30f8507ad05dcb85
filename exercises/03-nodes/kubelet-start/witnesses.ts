// What proves a property of stage one: something that it is about has happened,
// because the learner's kubelet did it. A kubelet that does nothing breaks
// nothing, and proves nothing.

import { conditionOf } from '#engine';
import type { v1 } from '#engine';
import type { Run } from '#kit';
import {
  crashBefore, podsIn, processesOf, reportsOf, stepsIn, stepsOf,
} from './journal.ts';
import type { Process, Step } from './journal.ts';

export function hasSandbox(run: Run): boolean {
  return stepsIn(run).some((step) => isDone(step, 'runPodSandbox'));
}

function isDone({ op, result }: Step, wanted: string): boolean {
  return op === wanted && result === 'ok';
}

/** An app's container has started after the last init container ended well. */
export function hasInitsBehind(run: Run): boolean {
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
export function endsBefore(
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
      && endsBefore(processes, each).length > 0);
  });
}
