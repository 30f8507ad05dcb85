// The checks that grade starting a Pod (stage one of the kubelet). `checks`
// lists them in the order in which they are reported.

import { conditionOf, isFinished } from '#engine';
import type { Millis, v1 } from '#engine';
import { dueBy, fail, pass, seconds } from '#kit';
import type { Check, Failure, Run, StoredEntry } from '#kit';
import { pullAfterCreate } from './checks/pulls.ts';
import { readyBeforeProbe } from './checks/readiness.ts';
import { restartsWhenDue } from './checks/restarts.ts';
import { standstill, STEP_MS } from './checks/stalled-pods.ts';
import {
  describeCrash, firstOf, hasPulled, hasReported, hasResumed, hasRunInits,
  hasSandbox, isDuplicate, lacksImage, lastOf, podsIn, processesOf, readyAt,
  reportsOf, stepsIn, stepsOf,
} from './journal.ts';
import type { BoundPod, Process, Step } from './journal.ts';

/** Time for the kubelet to notice a container's exit and report it. */
const EXIT_LAG_MS: Millis = 3_000;
/** Time from listing the containers until the resulting status is stored. */
const REPORT_MS: Millis = 1_000;

const getsReady: Check = {
  id: 'gets-ready',
  sentence: 'Every Pod keeps making progress until it is Running and ready, '
    + 'even after a failed step.',
  run(run) {
    const failure = firstOf(run, (bound) => standstill(run, bound));
    if (failure !== undefined) return fail(failure);
    return pass(podsIn(run).some((bound) =>
      readyAt(run, bound) !== undefined));
  },
};

const sandboxFirst: Check = {
  id: 'sandbox-first',
  sentence: 'Each Pod gets exactly one sandbox.',
  run(run) {
    const second = stepsIn(run).find((step) =>
      step.op === 'runPodSandbox' && isDuplicate(step));
    if (second === undefined) return pass(hasSandbox(run));
    return fail({
      expected: `Pod ${second.pod} to keep its existing sandbox`,
      happened: 'you called runPodSandbox again',
      at: second.sentAt / 1000,
      look: describeCrash(run, second.at / 1000)
        ?? 'whether you use the sandbox that ctx.cri.list() returns',
      entries: [second],
    });
  },
};

const initsInOrder: Check = {
  id: 'inits-in-order',
  sentence: 'Init containers run to success one at a time, and then the app '
    + 'containers start in order.',
  run(run) {
    const failure = firstOf(run, (bound) =>
      outOfOrder(run, bound) ?? overtaking(run, bound));
    if (failure !== undefined) return fail(failure);
    return pass(hasRunInits(run));
  },
};

function outOfOrder(run: Run, bound: BoundPod): Failure | undefined {
  const { pod: { spec: { initContainers = [] } } } = bound;
  const processes = processesOf(run, bound);
  const inits = initContainers.map(({ name }) => name);
  for (const entry of processes) {
    const { container, what, at } = entry;
    if (what !== 'started') continue;
    const place = inits.indexOf(container);
    const before = place < 0 ? inits : inits.slice(0, place);
    const earlier = processes.filter((each) => each.index < entry.index);
    const early = before.find((name) => !hasSucceeded(earlier, name));
    const isAgain = place >= 0 && hasSucceeded(earlier, container);
    if (early === undefined && !isAgain) continue;
    return {
      expected: early === undefined
        ? `init container ${container} not to run again after it succeeded`
        : `init container ${early} to exit with code 0 before ${container} `
          + 'starts',
      happened: early === undefined ? 'you started it again'
        : `you started ${container}, although ${early} ${
          describeState(earlier, early)}`,
      at: at / 1000,
      look: early === undefined
        ? 'whether you skip init containers that have succeeded'
        : 'whether you stop at the first init container that has not '
          + 'succeeded',
      entries: [entry], isOrder: true,
    };
  }
  return undefined;
}

/** Finds a container that started out of order: before a container that comes
 *  earlier in the spec and had no error. */
function overtaking(run: Run, bound: BoundPod): Failure | undefined {
  const processes = processesOf(run, bound);
  const names = bound.pod.spec.containers.map(({ name }) => name);
  for (const entry of processes) {
    const { container, what, at } = entry;
    if (what !== 'started') continue;
    const passed = names.slice(0, Math.max(names.indexOf(container), 0))
      .find((name) => lastOf(processes, name, at / 1000) === undefined
        && !stepsOf(run, bound).some((step) => step.container === name
          && step.result === 'error' && step.at <= at));
    if (passed === undefined) continue;
    return {
      expected: `container ${passed} to start before ${container}, which comes `
        + 'later in the spec',
      happened: `you started ${container} first`,
      at: at / 1000,
      look: "whether you await each container's start before the next one",
      entries: [entry], isOrder: true,
    };
  }
  return undefined;
}

function hasSucceeded(processes: readonly Process[], name: string): boolean {
  return processes.some((each) => each.container === name
    && each.what === 'exited' && each.exitCode === 0);
}

function describeState(processes: readonly Process[], name: string): string {
  const last = processes.findLast(({ container }) => container === name);
  if (last === undefined) return 'has not started';
  return last.what === 'started' ? 'is still running'
    : `exited with code ${last.exitCode}`;
}

const pullsByPolicy: Check = {
  id: 'pulls-by-policy',
  sentence: 'An image is pulled exactly when the imagePullPolicy calls for '
    + 'it.',
  run(run) {
    const failure = firstOf(run, (bound) =>
      needlessPull(run, bound) ?? missingPull(run, bound)
        ?? pullAfterCreate(run, bound));
    if (failure !== undefined) return fail(failure);
    return pass(hasPulled(run));
  },
};

/** The container that a runtime call was for, as specified when the call was
 *  sent, because a user can change its image. */
function containerOf(
  run: Run, { key, pod }: BoundPod, { container, sentAt }: Step,
): v1.Container | undefined {
  const { spec } = run.objectAt<v1.Pod>('pods', key, sentAt / 1000) ?? pod;
  return [...spec.initContainers ?? [], ...spec.containers]
    .find(({ name }) => name === container);
}

function needlessPull(run: Run, bound: BoundPod): Failure | undefined {
  const steps = stepsOf(run, bound);
  const processes = processesOf(run, bound);
  for (const step of steps) {
    const { op, container = '', sentAt } = step;
    if (op === 'pullImage'
      && lastOf(processes, container, sentAt / 1000)?.what === 'started') {
      return {
        expected: `no pull for container ${container} while it is running`,
        happened: 'you pulled its image', at: sentAt / 1000,
        look: 'whether you pull only when you are about to create a container',
        entries: [step],
      };
    }
    const { image = '', imagePullPolicy: policy }
      = containerOf(run, bound, step) ?? {};
    if (op !== 'pullImage' || policy === 'Always') continue;
    // Check whether the image was present as of the kubelet's previous runtime
    // call for this Pod. It could not know about a pull that finished later.
    const known = steps.findLast((each) => each.at < sentAt)?.at
      ?? bound.at * 1000;
    if (policy !== 'Never' && !isPresent(run, image, known)) continue;
    return {
      expected: `no pull for container ${container}, whose imagePullPolicy is ${
        policy}${policy === 'Never' ? '' : ' and whose image is on the node'}`,
      happened: `you pulled ${image}`,
      at: sentAt / 1000,
      look: policy === 'Never' ? 'whether Never rules out every pull'
        : 'whether you call hasImage before you pull',
      entries: [step],
    };
  }
  return undefined;
}

/** Whether the image was pulled for any container before this time. */
function isPresent(run: Run, image: string, micros: number): boolean {
  return podsIn(run).some((bound) => stepsOf(run, bound).some((step) =>
    step.op === 'pullImage' && step.result === 'ok' && step.at < micros
    && containerOf(run, bound, step)?.image === image));
}

function missingPull(run: Run, bound: BoundPod): Failure | undefined {
  const steps = stepsOf(run, bound);
  for (const [i, step] of steps.entries()) {
    const { op, container } = step;
    if (op !== 'createContainer') continue;
    const { image, imagePullPolicy: policy }
      = containerOf(run, bound, step) ?? {};
    if (policy === 'Never') continue;
    const isAbsent = lacksImage(step);
    const last = steps.slice(0, i).findLast((each) =>
      each.container === container);
    // A kubelet that crashed after the pull may have missed its response.
    const isAsked = (last?.op === 'pullImage' && last.result === 'ok')
      || describeCrash(run, step.at / 1000) !== undefined;
    if (!isAbsent && (policy !== 'Always' || isAsked)) continue;
    return {
      expected: `a pull of ${image} before you create container ${container}, `
        + `whose imagePullPolicy is ${policy}`,
      happened: isAbsent ? 'you tried to create it without its image'
        : 'you created it from the image that was already on the node',
      at: step.sentAt / 1000,
      look: isAbsent ? 'whether you await the pull of a missing image'
        : last?.op === 'pullImage' ? 'whether you stop when the pull fails'
          : 'whether Always pulls before every new container, even on a '
            + 'restart',
      entries: [step],
    };
  }
  return undefined;
}

const reportsTheTruth: Check = {
  id: 'reports-the-truth',
  sentence: 'A Pod is reported as Running once all its containers have '
    + 'started, and as ready only while all of them are.',
  run(run) {
    const failure = firstOf(run, (bound) =>
      falseReport(run, bound) ?? readyBeforeProbe(run, bound));
    return failure === undefined ? pass(hasReported(run)) : fail(failure);
  },
};

function falseReport(run: Run, bound: BoundPod): Failure | undefined {
  const processes = processesOf(run, bound);
  const names = bound.pod.spec.containers.map(({ name }) => name);
  for (const entry of reportsOf(run, bound)) {
    const at = entry.at / 1000;
    const [before, after] = [entry.before, entry.after] as
      (v1.Pod | undefined)[];
    if (after === undefined || isFinished(after)) continue;
    const isNew = (said: (pod: v1.Pod) => boolean): boolean =>
      said(after) && !(before !== undefined && said(before));
    const idle = names.find((name) => lastOf(processes, name, at)
      === undefined);
    if (isNew(({ status }) => status.phase === 'Running')
      && idle !== undefined) {
      return prematureReport(bound, entry, 'Running',
        `${idle} has not started`);
    }
    const isBack = before?.status.phase === 'Running'
      && after.status.phase === 'Pending';
    if (isBack && !mayBeRecreated(run, bound, at)) {
      return {
        expected: `Pod ${bound.key} to stay Running, because all its `
          + 'containers have started once',
        happened: 'you reported it as Pending again', at,
        look: 'whether you count a container that has exited as started',
        entries: [entry],
      };
    }
    const isReady = (pod: v1.Pod): boolean =>
      conditionOf(pod, 'Ready')?.status === 'True';
    const down = names.find((name) =>
      [at, at - EXIT_LAG_MS].every((time) =>
        lastOf(processes, name, time)?.what !== 'started'));
    if (isNew(isReady) && down !== undefined) {
      const until = processes.filter((each) => each.at <= entry.at);
      const isPart = names.some((name) =>
        lastOf(until, name, at)?.what === 'started');
      return {
        ...prematureReport(bound, entry, 'ready',
          `${down} ${describeState(until, down)}`),
        ...isPart
          ? { look: 'whether you require isReady of every app container' } : {},
      };
    }
  }
  return staleReady(run, bound, processes, names);
}

/** Whether the kubelet may have just seen a container that was created but not
 *  yet started. The kubelet cannot tell such a container from one that is
 *  starting for the first time. After a crash, it may find such a container
 *  much later. */
function mayBeRecreated(run: Run, bound: BoundPod, at: Millis): boolean {
  const processes = processesOf(run, bound);
  if (describeCrash(run, at) !== undefined) return true;
  return stepsOf(run, bound).some((step) => {
    const { op, container, result, index } = step;
    if (op !== 'createContainer' || result !== 'ok') return false;
    const start = processes.find((each) => each.what === 'started'
      && each.container === container && each.index > index);
    return step.at / 1000 <= at
      && (start === undefined || start.at / 1000 > at - REPORT_MS);
  });
}

/** Finds a Pod that stays Ready although one of its containers has exited. */
function staleReady(
  run: Run, bound: BoundPod, processes: readonly Process[],
  names: readonly string[],
): Failure | undefined {
  const { key, to } = bound;
  for (const entry of processes) {
    const { container, what, at: micros } = entry;
    if (what !== 'exited' || !names.includes(container)) continue;
    const due = dueBy(run, micros / 1000, STEP_MS);
    const isBack = processes.some((each) => each.index > entry.index
      && each.container === container && each.at / 1000 <= due);
    const pod = run.objectAt<v1.Pod>('pods', key, due);
    if (isBack || due >= to || pod === undefined || isFinished(pod)) continue;
    if (conditionOf(pod, 'Ready')?.status !== 'True') continue;
    return {
      expected: `Pod ${key} to be reported as not ready by ${seconds(due)}, `
        + `because container ${container} exited at ${seconds(micros / 1000)}`,
      happened: 'it is still ready, so Services would keep sending it requests',
      at: due,
      look: stepsOf(run, bound).some((step) =>
        step.sentAt / 1000 < due && step.at / 1000 > due)
        ? "whether you report the containers' isReady, and do so before a slow "
          + 'call such as a pull'
        : "whether every call reports, using each app container's isReady",
      // Point the failure at the kubelet's last status write since the
      // container exited, or else at the exit itself.
      entries: [reportsOf(run, bound).findLast((each) =>
        each.index > entry.index && each.at / 1000 <= due) ?? entry],
    };
  }
  return undefined;
}

function prematureReport(
  { key }: BoundPod, entry: StoredEntry, said: string, truth: string,
): Failure {
  return {
    expected: `Pod ${key} not to be reported as ${said} yet`,
    happened: `you reported that, although container ${truth}`,
    at: entry.at / 1000,
    look: 'whether you check every app container in ctx.cri.list() first',
    entries: [entry],
  };
}

const resumes: Check = {
  id: 'resumes',
  sentence: 'After a crash, your kubelet continues where it left off and '
    + 'creates no container twice.',
  run(run) {
    const again = stepsIn(run).find((step) =>
      step.op === 'createContainer' && isDuplicate(step));
    if (again !== undefined) {
      return fail({
        expected: `container ${again.container} of Pod ${again.pod} to be `
          + 'created only once',
        happened: 'you called createContainer although it already exists',
        at: again.sentAt / 1000,
        look: describeCrash(run, again.at / 1000)
          ?? 'whether you look for the container in ctx.cri.list() first',
        entries: [again],
      });
    }
    return pass(hasResumed(run));
  },
};

export const checks: readonly Check[] = [
  sandboxFirst, initsInOrder, pullsByPolicy, reportsTheTruth, resumes,
  restartsWhenDue, getsReady,
];
