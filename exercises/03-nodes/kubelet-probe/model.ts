// Holds what a loop did with the containers of scripts.ts against the rules of
// the real prober, and gives each deviation to the rule that it breaks.

import type { ProbeKind, ProbeResult } from './contract.ts';
import { outcomeAt, RUN_SECONDS } from './inputs.ts';
import type { Script } from './inputs.ts';

export type RuleId = 'startup-holds-back' | 'stops-in-time' | 'keeps-its-time'
  | 'ready-follows' | 'comes-back' | 'restarts-the-dead';

/** Times are rounded, and a loop takes a moment itself. */
export const SLACK = 1;
/** From one ask to the next, beyond the period. */
const LATE = 2;

export interface Trace {
  readonly asked: readonly number[];
  readonly told: readonly Reported[];
  /** When the loop last saw that the container is over. */
  readonly seenOver: number;
  /** What the loop ended in. */
  readonly error?: string;
}

interface Reported {
  readonly result: ProbeResult;
  readonly at: number;
}

interface Deviation {
  readonly rule: RuleId;
  /** Which call was wrong, or the last before one that is missing. */
  readonly call: 'ask' | 'tell';
  /** In seconds from the loop's beginning. */
  readonly when: number;
  readonly expected: string;
  readonly happened: string;
  readonly look: string;
}

/** What shows that a loop has a property, and not only that it breaks none. */
const PROOFS: Readonly<Record<RuleId,
  (script: Script, trace: Trace) => boolean>> = {
  'startup-holds-back': ({ kind, startedAt }, { asked }) =>
    kind !== 'startup' && startedAt > 0 && asked.length > 0,
  // It would have asked once more.
  'stops-in-time': ({ overAt, probe }, { asked }) => asked.length > 1
    && overAt <= RUN_SECONDS
    && asked.at(-1)! >= overAt - (probe.periodSeconds ?? 10) - LATE,
  'keeps-its-time': (_script, { asked }) => asked.length > 1,
  'ready-follows': ({ kind }, { told }) => kind === 'readiness'
    && told.length > 1,
  'comes-back': ({ kind }, { told }) => kind === 'readiness'
    && told.some(({ result }, i) => result === 'success'
      && told.slice(0, i).some((before) => before.result === 'success')),
  'restarts-the-dead': ({ kind }, { told }) => kind === 'liveness'
    && told.some(({ result }) => result === 'failure'),
};

/** A loop that has thrown tells nothing else. */
function threw(
  _script: Script, { error }: Trace,
): Deviation | undefined {
  return error === undefined ? undefined : {
    rule: 'keeps-its-time', call: 'ask', when: RUN_SECONDS,
    expected: 'a loop that goes on until isOver', happened: error,
    look: 'the last line that it came to',
  };
}

function tooSoon(
  { kind, startedAt }: Script, { asked }: Trace,
): Deviation | undefined {
  const early = asked.find((at) => at < startedAt);
  if (kind === 'startup' || early === undefined) return undefined;
  return {
    rule: 'startup-holds-back', call: 'ask', when: early,
    expected: `no ${kind} probe before ${startedAt}s`,
    happened: `asked at ${early}s`, look: 'what hasStarted is for',
  };
}

function tooLong(
  script: Script, { asked, told }: Trace,
): Deviation | undefined {
  const passed = script.kind === 'startup'
    ? told.find(({ result }) => result === 'success')?.at : undefined;
  const end = Math.min(script.overAt, passed ?? Infinity);
  const late = asked.find((at) => at > end + SLACK);
  if (late === undefined) return undefined;
  return {
    rule: 'stops-in-time', call: 'ask', when: late,
    expected: `nobody asked after ${end}s`,
    happened: `asked at ${late}s`,
    look: end === passed ? 'what a startup probe is for' : 'what isOver says',
  };
}

/** A loop that has nobody left to ask, and goes on, is one more for each
 *  restart. */
function leftBehind(
  { overAt, probe }: Script, { asked, seenOver }: Trace,
): Deviation | undefined {
  // How long its period is others ask.
  const gaps = asked.slice(1).map((at, i) => at - asked[i]!);
  const latest = overAt + Math.max(probe.periodSeconds ?? 10, ...gaps) + LATE;
  if (seenOver <= latest) return undefined;
  return {
    rule: 'stops-in-time', call: 'ask', when: asked.at(-1) ?? 0,
    expected: `the loop at its end by ${latest}s`,
    happened: `it still looked at isOver at ${seenOver}s`,
    look: 'what goes on when isOver is true',
  };
}

function wrongTimes(
  script: Script, { asked }: Trace,
): Deviation | undefined {
  const { kind, probe, startedAt, overAt, turns, answersIn: takes } = script;
  const { periodSeconds = 10, initialDelaySeconds = 0 } = probe;
  const [first] = asked;
  // Who asks while it still starts is told so by another check.
  const begins = kind === 'startup' || (first ?? startedAt) < startedAt
    ? initialDelaySeconds : Math.max(initialDelaySeconds, startedAt);
  const ends = kind === 'startup' ? turns[1] ?? overAt : overAt;
  const deviation = (from: number, at: number | undefined): Deviation => ({
    rule: 'keeps-its-time', call: 'ask', when: at ?? from,
    expected: from < 0 ? `the first ask ${begins}s after the start`
      : `an ask ${Math.max(periodSeconds, takes)}s after that at ${from}s`,
    happened: at === undefined ? 'there was none' : `it came at ${at}s`,
    look: 'initialDelaySeconds and periodSeconds',
  });
  if (first === undefined || first < begins - SLACK
    || first > begins + periodSeconds + LATE) return deviation(-1, first);
  for (const [i, at] of asked.entries()) {
    const next = asked[i + 1];
    // Nobody is asked again before the answer, and then soon or a period later.
    const latest = at + takes + periodSeconds + LATE;
    if (next === undefined) {
      const isOver = latest >= Math.min(ends, RUN_SECONDS)
        || mayEnd(script, at);
      if (!isOver) return deviation(at, undefined);
    } else if (next < at + Math.max(periodSeconds, takes) - SLACK
      || next > latest) {
      return deviation(at, next);
    }
  }
  return undefined;
}

/** Whether the loop could end there: the container was given up. */
function mayEnd({ kind, probe, turns }: Script, at: number): boolean {
  const [from] = turns;
  const { failureThreshold = 3, periodSeconds = 10 } = probe;
  return kind !== 'readiness' && from !== undefined
    && at >= from + (failureThreshold - 1) * periodSeconds - periodSeconds;
}

/** What counts until something is told. A container has not started before its
 *  startup probe says so. */
const BEFORE: Readonly<Record<ProbeKind, ProbeResult | undefined>> = {
  readiness: 'failure', liveness: 'success', startup: undefined,
};

/** What is told is held against the asks that the loop itself has made. */
function wrongResults(
  script: Script, { asked, told }: Trace,
): Deviation | undefined {
  const { kind, probe } = script;
  const { successThreshold = 1, failureThreshold = 3 } = probe;
  let before: ProbeResult | undefined;
  let inRow = 0;
  const initial = BEFORE[kind];
  let wanted = initial;
  let wasLost = false;
  for (const at of asked) {
    const result = outcomeAt(script, at);
    inRow = result === before ? inRow + 1 : 1;
    before = result;
    const isEnough = inRow >= (result === 'success'
      ? successThreshold : failureThreshold);
    const counted = wanted;
    if (isEnough) wanted = result;
    const answered = at + script.answersIn;
    // Nobody looks any more when it comes.
    if (answered > RUN_SECONDS - script.bornAt) return undefined;
    const last = told.findLast((each) => each.at <= answered + SLACK)?.result;
    if ((last ?? initial) !== wanted) {
      return deviationFor(script, { at, last, wanted, wasLost });
    }
    wasLost ||= counted === 'success' && wanted === 'failure';
    // A container that was given up is asked no more.
    if (kind !== 'readiness' && counted !== wanted) return undefined;
  }
  return undefined;
}

function deviationFor(
  { kind }: Script,
  { at, last, wanted, wasLost }: {
    readonly at: number;
    readonly last: ProbeResult | undefined;
    readonly wanted: ProbeResult | undefined;
    readonly wasLost: boolean;
  },
): Deviation {
  const isBack = wasLost && wanted === 'success';
  return {
    rule: kind !== 'readiness' ? 'restarts-the-dead'
      : isBack ? 'comes-back' : 'ready-follows',
    call: 'tell', when: at,
    expected: wanted === undefined
      ? `nothing told yet, ${at}s after the start`
      : `'${wanted}' as the last result told, ${at}s after the start`,
    happened: last === undefined ? 'nothing was told' : `'${last}' was`,
    look: 'how many results of one kind came one after the other',
  };
}

export function deviationsIn(script: Script, trace: Trace): Deviation[] {
  return [threw, tooSoon, tooLong, leftBehind, wrongTimes, wrongResults]
    .flatMap((find) => find(script, trace) ?? []);
}

export function rulesProvenBy(script: Script, trace: Trace): RuleId[] {
  return (Object.keys(PROOFS) as RuleId[])
    .filter((rule) => PROOFS[rule](script, trace));
}
