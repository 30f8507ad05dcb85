// Compares what a probe loop did in a script from inputs.ts with the behavior
// of the real prober, and assigns each deviation to the rule that it breaks.

import type { ProbeKind, ProbeResult } from './contract.ts';
import { outcomeAt, RUN_SECONDS } from './inputs.ts';
import type { Script } from './inputs.ts';

export type RuleId = 'startup-holds-back' | 'stops-in-time' | 'keeps-its-time'
  | 'ready-follows' | 'comes-back' | 'restarts-the-dead';

/** The tolerance in seconds, because times are rounded and code takes time. */
export const SLACK = 1;
/** The seconds by which the gap between two probes may exceed
 *  `periodSeconds`. */
const LATE = 2;

export interface Trace {
  readonly asked: readonly number[];
  readonly told: readonly Reported[];
  /** The last time, in seconds, at which the probe loop checked on a container
   *  that had exited. A late value means that the loop kept running. */
  readonly seenOver: number;
  /** The failure message if the loop threw. */
  readonly error?: string;
}

interface Reported {
  readonly result: ProbeResult;
  readonly at: number;
}

interface Deviation {
  readonly rule: RuleId;
  /** The probe loop's call that was wrong, or its last call before a missing
   *  one: 'ask' runs a probe, and 'tell' reports a result. */
  readonly call: 'ask' | 'tell';
  /** When the probe loop misbehaved, in seconds since it started. */
  readonly when: number;
  readonly expected: string;
  readonly happened: string;
  readonly look: string;
}

/** For each rule, tests whether a trace shows that the loop really implements
 *  the rule. Merely not breaking the rule is not enough. */
const PROOFS: Readonly<Record<RuleId,
  (script: Script, trace: Trace) => boolean>> = {
  'startup-holds-back': ({ kind, startedAt }, { asked }) =>
    kind !== 'startup' && startedAt > 0 && asked.length > 0,
  // Give credit for stopping only if the loop was still probing shortly before
  // the container exited.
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

/** Reports a probe loop that threw an error. In that case, the trace holds
 *  nothing but the error. */
function threw(
  _script: Script, { error }: Trace,
): Deviation | undefined {
  return error === undefined ? undefined : {
    rule: 'keeps-its-time', call: 'ask', when: RUN_SECONDS,
    expected: 'probeLoop to keep running until isOver', happened: error,
    look: 'the line that threw',
  };
}

function sinceStart(at: number): string {
  return `${at}s after the container started`;
}

function tooSoon(
  { kind, startedAt }: Script, { asked }: Trace,
): Deviation | undefined {
  const early = asked.find((at) => at < startedAt);
  if (kind === 'startup' || early === undefined) return undefined;
  return {
    rule: 'startup-holds-back', call: 'ask', when: early,
    expected: `no ${kind} probe while hasStarted is false`,
    happened: `you ran one ${sinceStart(early)}`,
    look: 'whether you test target.hasStarted before each probe',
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
    expected: end === passed ? `no more probes after the success at ${end}s`
      : 'no more probes after the container has exited',
    happened: `you ran one ${sinceStart(late)}`,
    look: end === passed ? 'whether you return once a startup probe has passed'
      : 'whether you test target.isOver just before each probe',
  };
}

/** Finds a loop that keeps running after its container has exited, which leaks
 *  one loop per restart. */
function leftBehind(
  { startedAt, overAt, probe }: Script, { asked, seenOver }: Trace,
): Deviation | undefined {
  // Allow the loop one more period to notice the exit. Use its actual gaps
  // between probes, because another check tests whether they are right.
  const gaps = asked.slice(1).map((at, i) => at - asked[i]!);
  // The loop may sleep through the whole initial delay.
  const from = Math.max(overAt, probe.initialDelaySeconds ?? 0);
  const latest = from + Math.max(probe.periodSeconds ?? 10, ...gaps) + LATE;
  if (seenOver <= latest) return undefined;
  return {
    rule: 'stops-in-time', call: 'ask', when: asked.at(-1) ?? 0,
    expected: 'probeLoop to return within a period of the container exiting',
    happened: `it was still running ${sinceStart(seenOver)}`,
    look: startedAt > overAt && asked.length === 0
      ? 'whether you test target.isOver while you wait for hasStarted'
      : 'whether you leave the loop when target.isOver is true',
  };
}

function wrongTimes(
  script: Script, { asked }: Trace,
): Deviation | undefined {
  const { kind, probe, startedAt, overAt, turns, answersIn: takes } = script;
  const { periodSeconds = 10, initialDelaySeconds = 0 } = probe;
  const [first] = asked;
  // When the first probe is due. If the loop probed before the container
  // started, ignore the start time, because another check reports that.
  const begins = kind === 'startup' || (first ?? startedAt) < startedAt
    ? initialDelaySeconds : Math.max(initialDelaySeconds, startedAt);
  const ends = kind === 'startup' ? turns[1] ?? overAt : overAt;
  const deviation = (from: number, at: number | undefined): Deviation => ({
    rule: 'keeps-its-time', call: 'ask', when: at ?? from,
    expected: from < 0 ? `the first probe ${sinceStart(begins)}`
      : `the next probe ${Math.max(periodSeconds, takes)}s after the one at ${
        from}s`,
    happened: at === undefined ? 'you never ran it'
      : `you ran it ${sinceStart(at)}`,
    look: timingLook(script, from, at),
  });
  // No probe is due if the container exits first.
  if (begins >= overAt) return undefined;
  if (first === undefined || first < begins - SLACK
    || first > begins + periodSeconds + LATE) return deviation(-1, first);
  for (const [i, at] of asked.entries()) {
    const next = asked[i + 1];
    // The deadline for the next probe: one period after this probe's result
    // arrives.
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

function timingLook(
  { answersIn, startedAt }: Script, from: number, at: number | undefined,
): string {
  if (from < 0) {
    return startedAt > 0 ? 'how you wait for initialDelaySeconds and hasStarted'
      : 'whether you sleep for initialDelaySeconds, in milliseconds, first';
  }
  if (at === undefined) {
    return 'whether the loop keeps probing until target.isOver';
  }
  return at < from + answersIn ? 'whether you await each probe before the next'
    : 'whether you sleep for periodSeconds, in milliseconds, between probes';
}

/** Whether the loop may stop at this time, because enough liveness or startup
 *  probes have failed to kill the container. */
function mayEnd({ kind, probe, turns }: Script, at: number): boolean {
  const [from] = turns;
  const { failureThreshold = 3, periodSeconds = 10 } = probe;
  return kind !== 'readiness' && from !== undefined
    && at >= from + (failureThreshold - 1) * periodSeconds - periodSeconds;
}

/** The result that applies until the loop reports one. A startup probe has no
 *  default. */
const BEFORE: Readonly<Record<ProbeKind, ProbeResult | undefined>> = {
  readiness: 'failure', liveness: 'success', startup: undefined,
};

/** Compares the reported results with the probes that the loop actually ran. */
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
    // Stop comparing if this probe's result would arrive after the test has
    // ended.
    if (answered > RUN_SECONDS - script.bornAt) return undefined;
    const last = told.findLast((each) => each.at <= answered + SLACK)?.result;
    if ((last ?? initial) !== wanted) {
      const streak = { result, inRow, isEnough };
      return deviationFor(script, { at, last, wanted, wasLost, ...streak });
    }
    wasLost ||= counted === 'success' && wanted === 'failure';
    // After a liveness or startup probe changes its result, the loop may stop.
    if (kind !== 'readiness' && counted !== wanted) return undefined;
  }
  return undefined;
}

function deviationFor(
  { kind }: Script,
  { at, last, wanted, wasLost, result, inRow, isEnough }: {
    /** The latest probe's result, and how often it has occurred in a row. */
    readonly result: ProbeResult;
    readonly inRow: number;
    readonly isEnough: boolean;
    readonly at: number;
    readonly last: ProbeResult | undefined;
    readonly wanted: ProbeResult | undefined;
    readonly wasLost: boolean;
  },
): Deviation {
  const isBack = wasLost && wanted === 'success';
  const adjective = result === 'success' ? 'successful' : 'failed';
  const streak = inRow === 1 ? `1 ${adjective} probe`
    : `${inRow} ${adjective} probes in a row`;
  return {
    rule: kind !== 'readiness' ? 'restarts-the-dead'
      : isBack ? 'comes-back' : 'ready-follows',
    call: 'tell', when: at,
    expected: `${isEnough ? `tell('${wanted}')` : `no tell('${last}')`} at ${
      at}s, after ${streak}`,
    happened: last === undefined ? 'you have not called tell'
      : `your last call was tell('${last}')`,
    look: isEnough
      ? `whether you call tell every time the count reaches ${result}Threshold`
      : `whether you wait for ${last}Threshold consecutive results, counted `
        + 'from zero for each container and after each different result',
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
