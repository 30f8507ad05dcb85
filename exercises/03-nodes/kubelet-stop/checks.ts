// The checks that grade Pod termination (stage four of the kubelet).
// `PROPERTIES` lists them in the order in which they are reported.

import type { Millis, v1 } from '#engine';
import { dueBy, fail, pass, seconds } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { hookOverruns } from './checks/hooks.ts';
import { followsIdleSidecar, hasSidecarsLast, sidecarsLast }
  from './checks/sidecars.ts';
import {
  aliveAt, deletesOf, describeCrash, describeError, failuresOf, finalStatus,
  goneBy, isSandboxStopped, lastDeadline, LEAST_MS, processesOf, ROUND_MS,
  STEP_MS, stopSignalOf, terminationsIn, wasStopped,
} from './journal.ts';
import type { Process, Termination } from './journal.ts';

/** The time that the runtime may take to deliver a signal. */
const SIGNAL_MS: Millis = 200;

const TIME_LEFT = 'whether the hook and stopContainer each get only the time '
  + 'that is left of deletionGracePeriodSeconds, measured with clock.now()';
const MINIMUM = 'whether stopContainer always gets at least 2 s';
const SANDBOX_LAST = 'whether you wait for every container before '
  + 'stopPodSandbox, which kills any that are still running';

type Finding = (run: Run, ending: Termination) => Failure | undefined;

interface Property {
  readonly id: string;
  readonly sentence: string;
  readonly breaks: Finding;
  /** Whether the learner's kubelet demonstrated this property while terminating
   *  the Pod. Merely not violating it is not enough to pass. */
  readonly proves: (run: Run, ending: Termination) => boolean;
}

function check({ id, sentence, breaks, proves }: Property): Check {
  return {
    id, sentence,
    run(run) {
      const all = terminationsIn(run);
      const [first] = all.flatMap((ending) => breaks(run, ending) ?? [])
        .sort((a, b) => a.at - b.at);
      return first === undefined
        ? pass(all.some((ending) => proves(run, ending))) : fail(first);
    },
  };
}

function sigkillOf(
  processes: readonly Process[], name: string,
): Process | undefined {
  return processes.find((each) => each.container === name
    && each.signal === 'SIGKILL');
}

/** Returns the event log entry for the write that removed the Pod object, if
 *  any. */
function endOf({ end }: Termination): NonNullable<Failure['entries']> {
  return end === undefined ? [] : [end];
}

function keepsTheDeadline(run: Run, ending: Termination): Failure | undefined {
  const { key, deadline, at } = ending;
  const processes = processesOf(run, ending);
  for (const name of aliveAt(run, ending)) {
    const asked = stopSignalOf(processes, name);
    const killed = sigkillOf(processes, name);
    if (killed === undefined) {
      const left = stillRuns(run, ending, name);
      if (left === undefined) continue;
      return left;
    }
    // Skip a container that was killed without a stop signal first, because the
    // 'asks-first' check reports that.
    if (asked === undefined) continue;
    const time = killed.at / 1000;
    // SIGKILL is due at the end of the grace period, but no sooner than two
    // seconds after the stop signal.
    const due = Math.max(deadline, asked.at / 1000 + LEAST_MS);
    const latest = Math.max(due, lastDeadline(run, ending, time)) + ROUND_MS;
    const isShort = time < asked.at / 1000 + LEAST_MS - SIGNAL_MS;
    const isInTime = time >= deadline - ROUND_MS && time <= latest;
    if (isInTime && !isShort) continue;
    const hasFailed = failuresOf(run, ending).some((each) => each < time);
    return {
      expected: `container ${name} of Pod ${key} to be killed at ${
        seconds(due)}, when its time is up`,
      happened: `it was killed ${seconds(time - at)} after the delete`,
      at: time,
      look: describeCrash(run, ending, time) ?? (hasFailed
        ? 'whether you give up and retry when stopContainer fails'
        : isSandboxStopped(run, ending, time) ? SANDBOX_LAST
          : isInTime ? MINIMUM : TIME_LEFT),
      entries: [killed],
    };
  }
  return undefined;
}

/** Finds a container that is still running long after its deadline. */
function stillRuns(
  run: Run, ending: Termination, name: string,
): Failure | undefined {
  const processes = processesOf(run, ending);
  const hasEnded = processes.some((each) => each.container === name
    && each.what === 'exited');
  const asked = stopSignalOf(processes, name);
  const { initContainers = [], containers } = ending.pod.spec;
  const hasHook = [...initContainers, ...containers].some((each) =>
    each.name === name && each.lifecycle?.preStop !== undefined);
  const last = Math.max(lastDeadline(run, ending, run.endedAt),
    (asked?.at ?? 0) / 1000 + LEAST_MS);
  const latest = dueBy(run, last, 2 * STEP_MS);
  // Skip a container that has exited or whose Pod object is gone. The
  // 'leaves-nothing' check reports the second case.
  const isOver = hasEnded || ending.goneAt !== undefined;
  if (isOver || latest > run.endedAt) return undefined;
  return {
    expected: `container ${name} of Pod ${ending.key} to be stopped, because `
      + `its grace period ended at ${seconds(ending.deadline)}`,
    happened: `it is still running, and has ${asked === undefined
      ? 'had no stop signal' : 'not been killed'}${
      describeError(run, ending, latest)}`,
    at: latest,
    look: describeCrash(run, ending, latest) ?? (asked === undefined && !hasHook
      ? 'whether you stop every running container, including init containers'
      : TIME_LEFT),
    ...asked === undefined ? {} : { entries: [asked] },
  };
}

function asksFirst(run: Run, ending: Termination): Failure | undefined {
  const processes = processesOf(run, ending);
  for (const name of aliveAt(run, ending)) {
    const killed = sigkillOf(processes, name);
    const asked = stopSignalOf(processes, name);
    const early = beforeItsHook(ending, name, asked);
    if (early !== undefined) return early;
    if (killed === undefined || (asked?.at ?? Infinity) < killed.at) continue;
    return {
      expected: `container ${name} of Pod ${ending.key} to get a stop signal `
        + 'before SIGKILL',
      happened: 'it was killed without one', at: killed.at / 1000,
      look: missingSignalLook(run, ending, name),
      entries: [killed],
    };
  }
  return undefined;
}

function missingSignalLook(
  run: Run, ending: Termination, name: string,
): string {
  if (wasStopped(run, ending, name)) {
    return failuresOf(run, ending).length > 0
      ? 'whether you let an error from stopContainer propagate' : MINIMUM;
  }
  return followsIdleSidecar(run, ending, name)
    ? "whether you go on to the other sidecars after one that isn't running"
    : 'whether you call stopContainer for every running container, '
      + 'including init containers';
}

/** Finds a stop signal that came before the preStop hook had finished. Every
 *  hook in the scenarios is a sleep action or the command `sleep N`. */
function beforeItsHook(
  { pod, key, at, deadline }: Termination, name: string, asked?: Process,
): Failure | undefined {
  const { initContainers = [], containers } = pod.spec;
  const hook = [...initContainers, ...containers]
    .find((each) => each.name === name)?.lifecycle?.preStop;
  const length = hook?.sleep?.seconds ?? hook?.exec?.command?.[1];
  if (asked === undefined || length === undefined) return undefined;
  const over = Math.min(at + Number(length) * 1_000, deadline);
  const time = asked.at / 1000;
  if (time >= over - ROUND_MS) return undefined;
  return {
    expected: `container ${name} of Pod ${key} to get no signal until its `
      + `preStop hook ends at ${seconds(over)}`,
    happened: `it got ${asked.signal}`, at: time,
    look: hook?.sleep === undefined
      ? 'whether you await preStop before stopContainer, for sidecars too'
      : 'whether you await preStop before stopContainer, for any kind of hook',
    entries: [asked],
  };
}

function finalStatusFirst(run: Run, ending: Termination): Failure | undefined {
  const { key, goneAt, pod } = ending;
  const words = finalStatus(run, ending);
  if (goneAt !== undefined && words === undefined) {
    return {
      expected: `Pod ${key} to be Succeeded or Failed before it is removed`,
      happened: 'you deleted it before a final phase was stored', at: goneAt,
      look: 'whether you await ctx.report before the delete',
      entries: endOf(ending),
    };
  }
  if (words === undefined) return undefined;
  const at = words.at / 1000;
  const alive = aliveAt(run, ending);
  const processes = processesOf(run, ending);
  const running = alive.find((name) => !processes.some((each) =>
    each.container === name && each.what === 'exited' && each.at <= words.at));
  const phase = pod.spec.containers.every(({ name }) =>
    lastCode(run, ending, name) === 0) ? 'Succeeded' : 'Failed';
  const said = (words.after as v1.Pod).status.phase;
  if (running === undefined && said === phase) return undefined;
  return {
    expected: running === undefined
      ? `Pod ${key} to end as ${phase}, because ${describeExits(run, ending)}`
      : `no final phase for Pod ${key} while container ${running} is running`,
    happened: `you reported ${said}`,
    at,
    look: running === undefined
      ? 'whether you use the final exit codes of the app containers alone'
      : 'whether you wait for every container to stop before you report',
    entries: [words],
  };
}

/** Explains the Pod's phase, for example 'web was never started'. */
function describeExits(run: Run, ending: Termination): string {
  const ends = ending.pod.spec.containers.map(({ name }) =>
    ({ name, code: lastCode(run, ending, name) }));
  const bad = ends.find(({ code }) => code !== 0);
  if (bad === undefined) return 'all its app containers exited with code 0';
  return bad.code === undefined ? `container ${bad.name} never started`
    : `container ${bad.name} exited with code ${bad.code}`;
}

/** The exit code of the container's last run, even if it ended before the
 *  delete. */
function lastCode(
  run: Run, { key, goneAt = run.endedAt }: Termination, name: string,
): number | undefined {
  return run.of('process').findLast((entry) => entry.pod === key
    && entry.container === name && entry.what === 'exited'
    && entry.at / 1000 <= goneAt)?.exitCode;
}

function oneFinalDelete(run: Run, ending: Termination): Failure | undefined {
  const { key, pod, at, goneAt, end } = ending;
  for (const entry of deletesOf(run, ending)) {
    const { gracePeriodSeconds, preconditions } = entry.request.options ?? {};
    const isMeant = gracePeriodSeconds === 0
      && preconditions?.uid === pod.metadata.uid;
    if (isMeant) continue;
    return {
      expected: `the delete request for Pod ${key} to have gracePeriodSeconds `
        + "0 and the Pod's uid as a precondition",
      happened: gracePeriodSeconds === 0
        ? 'it lacks the uid, so it could hit a new Pod with that name'
        : 'it lacks gracePeriodSeconds 0, so the object stays',
      at: entry.sentAt / 1000, look: 'the options that you pass to pods.delete',
      entries: [entry],
    };
  }
  const processes = processesOf(run, ending);
  // Do not expect the kubelet to delete the Pod object while any of its
  // containers is still running.
  const isBusy = aliveAt(run, ending).some((name) => !processes.some((each) =>
    each.container === name && each.what === 'exited'));
  const latest = goneBy(run, ending);
  if (isBusy || (goneAt ?? Infinity) <= latest || latest > run.endedAt) {
    if (goneAt === undefined || end?.by === run.actor) return undefined;
  }
  return {
    expected: `Pod ${key} to be removed by ${seconds(latest)}, because none of `
      + 'its containers is running',
    happened: goneAt === undefined
      ? `the object still exists${describeError(run, ending, latest)}`
      : `it was removed at ${seconds(goneAt)}, ${
        seconds(goneAt - at)} after the delete`,
    at: latest,
    look: describeCrash(run, ending, latest)
      ?? 'whether you call pods.delete as soon as no container is running',
  };
}

function leavesNothing(run: Run, ending: Termination): Failure | undefined {
  const { key, goneAt } = ending;
  if (goneAt === undefined) return undefined;
  const processes = processesOf(run, ending);
  const left = aliveAt(run, ending).find((name) => !processes.some((each) =>
    each.container === name && each.what === 'exited'
    && each.at / 1000 <= goneAt));
  if (left === undefined) return sandboxLeft(run, ending, goneAt);
  return {
    expected: `every container of Pod ${key} to exit before it is removed`,
    happened: `you deleted it while ${left} was still running`, at: goneAt,
    look: describeCrash(run, ending, goneAt)
      ?? 'whether you await every stopContainer before the delete',
    entries: endOf(ending),
  };
}

/** Finds a sandbox that outlived its Pod object. The search is skipped after a
 *  kubelet crash, because the event log does not record a response that the
 *  kubelet never received. */
function sandboxLeft(
  run: Run, ending: Termination, goneAt: Millis,
): Failure | undefined {
  const { key, at } = ending;
  const stops = run.of('cri').filter((entry) => entry.pod === key
    && entry.op === 'stopPodSandbox' && entry.at / 1000 >= at
    && entry.at / 1000 <= goneAt);
  const isStopped = stops.some(({ result }) => result === 'ok');
  if (isStopped || describeCrash(run, ending, goneAt) !== undefined) {
    return undefined;
  }
  return {
    expected: `the sandbox of Pod ${key} to be stopped before it is removed`,
    happened: 'you deleted the Pod, but the sandbox still holds its IP address',
    at: goneAt,
    look: stops.length > 0
      ? 'whether you let an error from stopPodSandbox propagate'
      : 'whether you await stopPodSandbox before the delete',
    entries: endOf(ending),
  };
}

const isGone: Property['proves'] = (run, { end }) => end?.by === run.actor;

const PROPERTIES: readonly Property[] = [
  {
    id: 'asks-first',
    sentence: 'Each container gets its preStop hook and a stop signal before '
      + 'it is killed.',
    breaks: asksFirst,
    proves: (run, ending) => processesOf(run, ending).some((each) =>
      stopSignalOf([each], each.container) !== undefined),
  },
  {
    id: 'keeps-the-deadline',
    sentence: 'A container that keeps running is killed at the end of the '
      + 'grace period, and not before.',
    breaks: (run, ending) =>
      keepsTheDeadline(run, ending) ?? hookOverruns(run, ending),
    proves: (run, ending) => {
      const processes = processesOf(run, ending);
      return processes.some(({ container }) =>
        stopSignalOf(processes, container) !== undefined
        && sigkillOf(processes, container) !== undefined);
    },
  },
  {
    id: 'sidecars-last',
    sentence: 'The app containers stop concurrently, and then the sidecars '
      + 'stop in reverse order.',
    breaks: sidecarsLast, proves: hasSidecarsLast,
  },
  {
    id: 'leaves-nothing',
    sentence: 'The containers and the sandbox are stopped before the Pod '
      + 'object is removed.',
    breaks: leavesNothing, proves: isGone,
  },
  {
    id: 'last-words-first',
    sentence: 'The right final phase is stored before the Pod object is '
      + 'removed.',
    breaks: finalStatusFirst,
    proves: (run, ending) => finalStatus(run, ending)?.by === run.actor,
  },
  {
    id: 'one-final-delete',
    sentence: 'The Pod object is deleted soon after its last container exits, '
      + 'with its uid and no grace period.',
    breaks: oneFinalDelete, proves: isGone,
  },
];

export const checks: readonly Check[] = PROPERTIES.map(check);
