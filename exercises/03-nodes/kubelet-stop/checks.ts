// The properties of stage four, in the order in which they are told.

import type { Millis, v1 } from '#engine';
import { dueBy, fail, pass, seconds } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { hasSidecarsLast, sidecarsLast } from './checks/sidecars.ts';
import {
  aliveAt, askedOf, crashText, deletesOf, failuresOf, goneBy, lastDeadline,
  lastWords, LEAST_MS, leavingIn, mistakeText, processesOf, STEP_MS,
} from './journal.ts';
import type { Leaving, Process } from './journal.ts';

/** A stamp has whole seconds, and so has the clock that it is held against. */
const ROUND_MS: Millis = 1_200;

type Finding = (run: Run, leaving: Leaving) => Failure | undefined;

interface Property {
  readonly id: string;
  readonly sentence: string;
  readonly breaks: Finding;
  /** Whether the learner's kubelet has done what it is about. */
  readonly proves: (run: Run, leaving: Leaving) => boolean;
}

function check({ id, sentence, breaks, proves }: Property): Check {
  return {
    id, sentence,
    run(run) {
      const all = leavingIn(run);
      const [first] = all.flatMap((leaving) => breaks(run, leaving) ?? [])
        .sort((a, b) => a.at - b.at);
      return first === undefined
        ? pass(all.some((leaving) => proves(run, leaving))) : fail(first);
    },
  };
}

function killedOf(
  processes: readonly Process[], name: string,
): Process | undefined {
  return processes.find((each) => each.container === name
    && each.signal === 'SIGKILL');
}

/** The write that took the object away. */
function endOf({ end }: Leaving): NonNullable<Failure['entries']> {
  return end === undefined ? [] : [end];
}

function keepsTheDeadline(run: Run, leaving: Leaving): Failure | undefined {
  const { key, deadline, at } = leaving;
  const processes = processesOf(run, leaving);
  for (const name of aliveAt(run, leaving)) {
    const asked = askedOf(processes, name);
    const killed = killedOf(processes, name);
    if (killed === undefined) {
      const left = stillRuns(run, leaving, name);
      if (left === undefined) continue;
      return left;
    }
    // That it was not asked is another check's.
    if (asked === undefined) continue;
    const time = killed.at / 1000;
    // Who was asked late has two seconds all the same.
    const due = Math.max(deadline, asked.at / 1000 + LEAST_MS);
    const latest = Math.max(due, lastDeadline(run, leaving, time)) + ROUND_MS;
    if (time >= deadline - ROUND_MS && time <= latest) continue;
    const hasFailed = failuresOf(run, leaving).some((each) => each < time);
    return {
      expected: `SIGKILL for ${name} of ${key} at ${seconds(due)}`,
      happened: `it came at ${seconds(time)}, ${
        seconds(time - at)} after the delete`,
      at: time,
      look: crashText(run, leaving, time) ?? (hasFailed
        ? 'what you do when stopContainer fails'
        : 'when the grace period began, and your clock'),
      entries: [killed],
    };
  }
  return undefined;
}

/** Nobody has killed it, and it does not end by itself. */
function stillRuns(
  run: Run, leaving: Leaving, name: string,
): Failure | undefined {
  const processes = processesOf(run, leaving);
  const hasEnded = processes.some((each) => each.container === name
    && each.what === 'exited');
  const asked = askedOf(processes, name);
  const { initContainers = [], containers } = leaving.pod.spec;
  const hasHook = [...initContainers, ...containers].some((each) =>
    each.name === name && each.lifecycle?.preStop !== undefined);
  const last = Math.max(lastDeadline(run, leaving, run.endedAt),
    (asked?.at ?? 0) / 1000 + LEAST_MS);
  const latest = dueBy(run, last, 2 * STEP_MS);
  // What runs without an object is another check's.
  const isOver = hasEnded || leaving.goneAt !== undefined;
  if (isOver || latest > run.endedAt) return undefined;
  return {
    expected: `${name} of ${leaving.key} to have ended by ${seconds(latest)}`,
    happened: `it still runs${asked === undefined
      ? ', and nobody has asked it to end' : ', and nobody has killed it'}${
      mistakeText(run, leaving, latest)}`,
    at: latest,
    look: crashText(run, leaving, latest) ?? (asked === undefined && !hasHook
      ? 'whom you leave out' : 'when the grace period began, and your clock'),
    ...asked === undefined ? {} : { entries: [asked] },
  };
}

function asksFirst(run: Run, leaving: Leaving): Failure | undefined {
  const processes = processesOf(run, leaving);
  for (const name of aliveAt(run, leaving)) {
    const killed = killedOf(processes, name);
    const asked = askedOf(processes, name);
    const early = beforeItsHook(leaving, name, asked);
    if (early !== undefined) return early;
    if (killed === undefined || (asked?.at ?? Infinity) < killed.at) continue;
    return {
      expected: `${name} of ${leaving.key} asked to end first`,
      happened: 'killed without a word', at: killed.at / 1000,
      look: 'how much grace you give', entries: [killed],
    };
  }
  return undefined;
}

/** The hooks of the scenarios are `sleep N`. */
function beforeItsHook(
  { pod, key, at, deadline }: Leaving, name: string, asked?: Process,
): Failure | undefined {
  const { initContainers = [], containers } = pod.spec;
  const [, length] = [...initContainers, ...containers]
    .find((each) => each.name === name)
    ?.lifecycle?.preStop?.exec?.command ?? [];
  if (asked === undefined || length === undefined) return undefined;
  const over = Math.min(at + Number(length) * 1_000, deadline);
  const time = asked.at / 1000;
  if (time >= over - ROUND_MS) return undefined;
  return {
    expected: `the preStop hook of ${name} of ${key} first, until ${
      seconds(over)}`,
    happened: `${asked.signal} came at ${seconds(time)}`, at: time,
    look: 'what comes before stopContainer', entries: [asked],
  };
}

function lastWordsFirst(run: Run, leaving: Leaving): Failure | undefined {
  const { key, goneAt, pod } = leaving;
  const words = lastWords(run, leaving);
  if (goneAt !== undefined && words === undefined) {
    return {
      expected: `${key} to say Succeeded or Failed before it goes`,
      happened: 'the object was deleted without last words', at: goneAt,
      look: 'what others can still read', entries: endOf(leaving),
    };
  }
  if (words === undefined) return undefined;
  const at = words.at / 1000;
  const alive = aliveAt(run, leaving);
  const processes = processesOf(run, leaving);
  const running = alive.find((name) => !processes.some((each) =>
    each.container === name && each.what === 'exited' && each.at <= words.at));
  const phase = pod.spec.containers.every(({ name }) =>
    lastCode(run, leaving, name) === 0) ? 'Succeeded' : 'Failed';
  const said = (words.after as v1.Pod).status.phase;
  if (running === undefined && said === phase) return undefined;
  return {
    expected: running === undefined ? `${key} to say ${phase}`
      : `no last words of ${key} while ${running} runs`,
    happened: `it says ${said}${running === undefined
      ? `; ${endsText(run, leaving)}` : ''}`,
    at, look: 'how its containers have ended', entries: [words],
  };
}

/** 'web was never started' */
function endsText(run: Run, leaving: Leaving): string {
  const ends = leaving.pod.spec.containers.map(({ name }) =>
    ({ name, code: lastCode(run, leaving, name) }));
  const bad = ends.find(({ code }) => code !== 0);
  if (bad === undefined) return 'all its containers have exited with 0';
  return bad.code === undefined ? `${bad.name} was never started`
    : `${bad.name} exited with ${bad.code}`;
}

/** What a container's last run has ended with, whenever that was. */
function lastCode(
  run: Run, { key, goneAt = run.endedAt }: Leaving, name: string,
): number | undefined {
  return run.of('process').findLast((entry) => entry.pod === key
    && entry.container === name && entry.what === 'exited'
    && entry.at / 1000 <= goneAt)?.exitCode;
}

function oneFinalDelete(run: Run, leaving: Leaving): Failure | undefined {
  const { key, pod, at, goneAt, end } = leaving;
  for (const entry of deletesOf(run, leaving)) {
    const { gracePeriodSeconds, preconditions } = entry.request.options ?? {};
    const isMeant = gracePeriodSeconds === 0
      && preconditions?.uid === pod.metadata.uid;
    if (isMeant) continue;
    return {
      expected: `a delete of ${key} with its uid and no grace`,
      happened: gracePeriodSeconds === 0 ? 'it names no uid'
        : 'it leaves a grace period, so the object stays and you are called '
          + 'again',
      at: entry.sentAt / 1000, look: 'the options of your delete',
      entries: [entry],
    };
  }
  const processes = processesOf(run, leaving);
  // An object whose containers run has to stay.
  const isBusy = aliveAt(run, leaving).some((name) => !processes.some((each) =>
    each.container === name && each.what === 'exited'));
  const latest = goneBy(run, leaving);
  if (isBusy || (goneAt ?? Infinity) <= latest || latest > run.endedAt) {
    if (goneAt === undefined || end?.by === run.actor) return undefined;
  }
  return {
    expected: `${key} gone by ${seconds(latest)}`,
    happened: goneAt === undefined
      ? `its object is still there${mistakeText(run, leaving, latest)}`
      : `it went at ${seconds(goneAt)}, ${
        seconds(goneAt - at)} after the delete`,
    at: latest,
    look: crashText(run, leaving, latest) ?? 'who deletes it for good',
  };
}

function leavesNothing(run: Run, leaving: Leaving): Failure | undefined {
  const { key, goneAt } = leaving;
  if (goneAt === undefined) return undefined;
  const processes = processesOf(run, leaving);
  const left = aliveAt(run, leaving).find((name) => !processes.some((each) =>
    each.container === name && each.what === 'exited'
    && each.at / 1000 <= goneAt));
  if (left === undefined) return sandboxLeft(run, leaving, goneAt);
  return {
    expected: `nothing of ${key} to run when its object goes`,
    happened: `${left} still ran, and nobody knows of it any more`, at: goneAt,
    look: crashText(run, leaving, goneAt) ?? 'when you delete the object',
    entries: endOf(leaving),
  };
}

/** The answer to a kubelet that was killed is in no journal. */
function sandboxLeft(
  run: Run, leaving: Leaving, goneAt: Millis,
): Failure | undefined {
  const { key, at } = leaving;
  const isStopped = run.of('cri').some((entry) => entry.pod === key
    && entry.op === 'stopPodSandbox' && entry.at / 1000 >= at
    && entry.at / 1000 <= goneAt);
  if (isStopped || crashText(run, leaving, goneAt) !== undefined) {
    return undefined;
  }
  return {
    expected: `the sandbox of ${key} stopped before its object goes`,
    happened: 'it still stood, with its address', at: goneAt,
    look: 'stopPodSandbox', entries: endOf(leaving),
  };
}

const isGone: Property['proves'] = (run, { end }) => end?.by === run.actor;

const PROPERTIES: readonly Property[] = [
  {
    id: 'asks-first',
    sentence: 'A container is asked to end before it is killed.',
    breaks: asksFirst,
    proves: (run, leaving) => processesOf(run, leaving).some((each) =>
      askedOf([each], each.container) !== undefined),
  },
  {
    id: 'keeps-the-deadline',
    sentence: 'Whoever does not end by itself is killed when the time is over, '
      + 'and not before.',
    breaks: keepsTheDeadline,
    proves: (run, leaving) => {
      const processes = processesOf(run, leaving);
      return processes.some(({ container }) =>
        askedOf(processes, container) !== undefined
        && killedOf(processes, container) !== undefined);
    },
  },
  {
    id: 'sidecars-last',
    sentence: 'All containers hear of it at once; sidecars go last, in reverse '
      + 'order.',
    breaks: sidecarsLast, proves: hasSidecarsLast,
  },
  {
    id: 'leaves-nothing',
    sentence: 'When the object goes nothing of the Pod runs.',
    breaks: leavesNothing, proves: isGone,
  },
  {
    id: 'last-words-first',
    sentence: 'How a Pod has ended is stored before its object goes.',
    breaks: lastWordsFirst,
    proves: (run, leaving) => lastWords(run, leaving)?.by === run.actor,
  },
  {
    id: 'one-final-delete',
    sentence: 'The object goes soon after the last container, by a delete that '
      + 'means this Pod alone.',
    breaks: oneFinalDelete, proves: isGone,
  },
];

export const checks: readonly Check[] = PROPERTIES.map(check);
