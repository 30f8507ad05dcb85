// The checks that grade starting a Pod (stage one of the kubelet). `checks`
// lists them in the order in which they are reported.

import { conditionOf, isFinished } from '#engine';
import type { Millis, v1 } from '#engine';
import { dueBy, fail, pass, seconds } from '#kit';
import type { Check, Failure, Run, StoredEntry } from '#kit';
import { standstill, STEP_MS } from './checks/stalled-pods.ts';
import {
  describeCrash, exitsBefore, hasPulled, hasReported, hasRestarted, hasResumed,
  hasRunInits, hasSandbox, isDuplicate, lastOf, podsIn, processesOf, readyAt,
  reportsOf, stepsIn, stepsOf,
} from './journal.ts';
import type { BoundPod, Process } from './journal.ts';

/** Time for the kubelet to notice a container's exit and report it. */
const EXIT_LAG_MS: Millis = 3_000;
/** Time from listing the containers until the resulting status is stored. */
const REPORT_MS: Millis = 1_000;
/** The backoff before the second restart. */
const BACKOFF_MS: Millis = 10_000;
/** If two exits of a container are further apart than this, its restart
 *  back-off may have been reset. */
const RESET_MICROS = 600_000_000;

function firstOf(run: Run, find: (bound: BoundPod) => Failure | undefined) {
  const failures = podsIn(run).flatMap((bound) => find(bound) ?? []);
  return failures.sort((a, b) => a.at - b.at)[0];
}

const getsReady: Check = {
  id: 'gets-ready',
  sentence: 'Every Pod of your node is soon Running and Ready.',
  run(run) {
    const failure = firstOf(run, (bound) => standstill(run, bound));
    if (failure !== undefined) return fail(failure);
    return pass(podsIn(run).some((bound) =>
      readyAt(run, bound) !== undefined));
  },
};

const sandboxFirst: Check = {
  id: 'sandbox-first',
  sentence: 'Each Pod has one sandbox, in which all its containers run.',
  run(run) {
    const second = stepsIn(run).find((step) =>
      step.op === 'runPodSandbox' && isDuplicate(step));
    if (second === undefined) return pass(hasSandbox(run));
    return fail({
      expected: `${second.pod} to keep its sandbox`,
      happened: 'a second one was asked for',
      at: second.sentAt / 1000,
      look: describeCrash(run, second.at / 1000)
        ?? 'what the runtime says before you ask for one',
      entries: [second],
    });
  },
};

const initsInOrder: Check = {
  id: 'inits-in-order',
  sentence: 'One init container after the other ends well, before any other '
    + 'container starts. These start in their order.',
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
        ? `${container} to run once, as it ended well`
        : `${early} to exit 0 first`,
      happened: early === undefined ? 'started again'
        : `${container} started, ${early} ${describeState(earlier, early)}`,
      at: at / 1000,
      look: describeCrash(run, at / 1000)
        ?? 'which containers you start in one call',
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
      expected: `${passed} started before ${container}`,
      happened: `${container} started, ${passed} was never started`,
      at: at / 1000, look: 'whom you wait for before you start the next',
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
  if (last === undefined) return 'was never started';
  return last.what === 'started' ? 'runs' : `exited ${last.exitCode}`;
}

const pullsByPolicy: Check = {
  id: 'pulls-by-policy',
  sentence: 'An image is asked for when its container\'s policy says so, and '
    + 'then only.',
  run(run) {
    const failure = firstOf(run, (bound) =>
      needlessPull(run, bound) ?? missingPull(run, bound));
    if (failure !== undefined) return fail(failure);
    return pass(hasPulled(run));
  },
};

function containerNamed({ pod: { spec } }: BoundPod, name = '') {
  return [...spec.initContainers ?? [], ...spec.containers]
    .find((each) => each.name === name);
}

function needlessPull(run: Run, bound: BoundPod): Failure | undefined {
  const steps = stepsOf(run, bound);
  const processes = processesOf(run, bound);
  for (const step of steps) {
    const { op, container = '', sentAt } = step;
    if (op === 'pullImage'
      && lastOf(processes, container, sentAt / 1000)?.what === 'started') {
      return {
        expected: `no image asked for while ${container} runs`,
        happened: 'the registry was asked for it', at: sentAt / 1000,
        look: `whether ${container} has to be made at all`, entries: [step],
      };
    }
    const { image = '', imagePullPolicy: policy }
      = containerNamed(bound, container) ?? {};
    if (op !== 'pullImage' || policy === 'Always') continue;
    // Check whether the image was present as of the kubelet's previous runtime
    // call for this Pod. It could not know about a pull that finished later.
    const known = steps.findLast((each) => each.at < sentAt)?.at
      ?? bound.at * 1000;
    if (policy !== 'Never' && !isPresent(run, image, known)) continue;
    return {
      expected: `${image} taken from the node: its policy is ${policy}`,
      happened: `${container} had the registry asked for it`,
      at: sentAt / 1000,
      look: `imagePullPolicy of ${container}, and hasImage`,
      entries: [step],
    };
  }
  return undefined;
}

/** Whether the image was pulled for any container before this time. */
function isPresent(run: Run, image: string, micros: number): boolean {
  return podsIn(run).some((bound) => stepsOf(run, bound).some((step) =>
    step.op === 'pullImage' && step.result === 'ok' && step.at < micros
    && containerNamed(bound, step.container)?.image === image));
}

function missingPull(run: Run, bound: BoundPod): Failure | undefined {
  const steps = stepsOf(run, bound);
  for (const [i, step] of steps.entries()) {
    const { op, container, result, detail = '' } = step;
    if (op !== 'createContainer') continue;
    const { image, imagePullPolicy: policy }
      = containerNamed(bound, container) ?? {};
    const isAbsent = result === 'error' && detail.includes('failed to get');
    const last = steps.slice(0, i).findLast((each) =>
      each.container === container);
    // A kubelet that crashed after the pull may have missed its response.
    const isAsked = last?.op === 'pullImage'
      || describeCrash(run, step.at / 1000) !== undefined;
    if (!isAbsent && (policy !== 'Always' || isAsked)) continue;
    return {
      expected: `the registry asked for ${image} first: its policy is ${
        policy}`,
      happened: isAbsent ? `${container} was to be made without its image`
        : `${container} was made from what the node had`,
      at: step.sentAt / 1000,
      look: `imagePullPolicy of ${container}`,
      entries: [step],
    };
  }
  return undefined;
}

const reportsTheTruth: Check = {
  id: 'reports-the-truth',
  sentence: 'What you report is so: Running once all containers have started, '
    + 'Ready while all of them can serve.',
  run(run) {
    const failure = firstOf(run, (bound) => falseReport(run, bound));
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
      return prematureReport(bound, entry, 'phase Running',
        `${idle} was never started`);
    }
    const isBack = before?.status.phase === 'Running'
      && after.status.phase === 'Pending';
    if (isBack && !mayBeRecreated(run, bound, at)) {
      return {
        expected: `${bound.key} to stay Running: all its containers have `
          + 'started once',
        happened: 'it says Pending again', at,
        look: 'what you take for a container that has not started',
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
        ...prematureReport(bound, entry, 'Ready=True',
          `${down} ${describeState(until, down)}`),
        ...isPart
          ? { look: 'how many of its containers have to be ready' } : {},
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
      expected: `${key} to be Ready=False by ${seconds(due)}`,
      happened: `still ready; ${container} exited at ${
        seconds(micros / 1000)}, and traffic goes there`,
      at: due,
      look: 'which containers you ask, and in which of your calls you report',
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
    expected: `no ${said} of ${key} yet`,
    happened: `reported; ${truth}`,
    at: entry.at / 1000,
    look: 'from which look at the runtime you report',
    entries: [entry],
  };
}

const resumes: Check = {
  id: 'resumes',
  sentence: 'Killed after any step, your kubelet goes on where it was, and '
    + 'makes nothing twice.',
  run(run) {
    const again = stepsIn(run).find((step) =>
      step.op === 'createContainer' && isDuplicate(step));
    if (again !== undefined) {
      return fail({
        expected: `${again.container} of ${again.pod} to be made once`,
        happened: 'a second one was asked for while it was there',
        at: again.sentAt / 1000,
        look: describeCrash(run, again.at / 1000)
          ?? 'what the runtime says before you make one',
        entries: [again],
      });
    }
    return pass(hasResumed(run));
  },
};

const restartsWhenDue: Check = {
  id: 'restarts-when-due',
  sentence: 'A container that has ended starts again when it is due, and not '
    + 'before.',
  run(run) {
    const failure = firstOf(run, (bound) => earlyRestart(run, bound));
    return failure === undefined ? pass(hasRestarted(run)) : fail(failure);
  },
};

/** Finds a restart less than 10 s after the second of two consecutive exits. */
function earlyRestart(run: Run, bound: BoundPod): Failure | undefined {
  const processes = processesOf(run, bound);
  for (const entry of processes) {
    const { container, what, at } = entry;
    const [before, last] = exitsBefore(processes, entry);
    if (what !== 'started' || before === undefined || last === undefined) {
      continue;
    }
    // A kubelet that restarted in between has forgotten the first exit.
    const isKnown = run.begins.every((begin) =>
      begin < before.at / 1000 || begin > at / 1000);
    const waited = (at - last.at) / 1000;
    const isReset = last.at - before.at > RESET_MICROS;
    if (!isKnown || waited >= BACKOFF_MS || isReset) continue;
    return {
      expected: `${container} started again at ${
        seconds(last.at / 1000 + BACKOFF_MS)} or later`,
      happened: `started ${seconds(waited)} after it had ended for the second `
        + 'time',
      at: at / 1000, look: 'what `restart` says of it', entries: [entry],
    };
  }
  return undefined;
}

export const checks: readonly Check[] = [
  sandboxFirst, initsInOrder, pullsByPolicy, reportsTheTruth, resumes,
  restartsWhenDue, getsReady,
];
