// Scripts for the fake containers that test a probe loop without a cluster.
// Each script says when its container's probe succeeds or fails. All times are
// whole seconds.

import type { v1 } from '#engine';
import type { ProbeKind, ProbeResult } from './contract.ts';

export interface Script {
  readonly kind: ProbeKind;
  readonly probe: v1.Probe;
  /** The times at which the probe's result flips. The probe succeeds at
   *  first. */
  readonly turns: readonly number[];
  /** When the container's startup probe passes. */
  readonly startedAt: number;
  /** When the container exits. */
  readonly overAt: number;
  /** When the container starts. The script's other times count from here. */
  readonly bornAt: number;
  /** How long each probe takes. */
  readonly answersIn: number;
  /** Describes the script in a failure message. */
  readonly description: string;
}

/** How long the probe test scripts run, in simulated seconds. */
export const RUN_SECONDS = 92;

interface ScriptOptions
  extends Partial<Omit<Script, 'kind' | 'probe' | 'description'>> {
  readonly period?: number;
  readonly delay?: number;
  readonly successes?: number;
  readonly failures?: number;
}

export function outcomeAt({ turns }: Script, second: number): ProbeResult {
  const count = turns.filter((turn) => turn <= second).length;
  return count % 2 === 0 ? 'success' : 'failure';
}

export function scripts(): readonly Script[] {
  const unwell = script('liveness', { turns: [18], overAt: 33 });
  return [
    script('readiness', {}),
    script('readiness', { turns: [0, 23] }),
    script('readiness', { turns: [0, 12, 17, 22], successes: 3 }),
    script('readiness', { turns: [18, 22, 38, 42, 58, 62] }),
    script('readiness', { turns: [18, 52] }),
    script('readiness', { turns: [18, 52], failures: 1, successes: 2 }),
    script('readiness', { turns: [8, 48], period: 10 }),
    script('readiness', { startedAt: 31 }),
    script('readiness', { delay: 17 }),
    script('readiness', { delay: 17, startedAt: 31 }),
    script('readiness', { overAt: 43 }),
    script('liveness', {}),
    script('liveness', { turns: [18, 22, 38, 42, 58, 62] }),
    script('liveness', { turns: [8, 18, 33, 43] }),
    // One success between two runs of failures that are each one too short.
    script('liveness', { turns: [8, 18, 23, 33] }),
    script('readiness', { turns: [8, 18, 23, 33] }),
    // The same for one failure between two runs of successes.
    script('readiness', { turns: [0, 8, 18, 23, 33, 38], successes: 3 }),
    unwell,
    script('liveness', { turns: [18], failures: 1, overAt: 23 }),
    script('liveness', { turns: [8], period: 10, overAt: 34 }),
    script('liveness', { turns: [0, 28], startedAt: 41 }),
    script('liveness', { turns: [0, 18], delay: 21 }),
    // The first successful probe, at 40 s, marks the container as started.
    script('startup', { turns: [0, 38], failures: 20, startedAt: 41 }),
    script('startup', { turns: [0], overAt: 18, startedAt: RUN_SECONDS }),
    successorOf(unwell),
    script('readiness', { answersIn: 12 }),
    // One success resets the failure count, even below successThreshold.
    script('readiness', { turns: [18, 28, 33, 43], successes: 2 }),
    // Probes skipped during startup count as neither successes nor failures.
    script('liveness', { turns: [0, 38], startedAt: 31 }),
    script('readiness', { startedAt: 31, successes: 3 }),
    script('startup', {
      turns: [0, 28], delay: 17, failures: 20, startedAt: 33,
    }),
    // The container exits before its first probe is due.
    script('liveness', { delay: 17, overAt: 9 }),
    script('readiness', { startedAt: Infinity, overAt: 18 }),
  ];
}

/** Returns the script for a restarted container. It shares the previous
 *  container's probe object, because both containers belong to the same Pod. */
function successorOf({ probe }: Script): Script {
  const next = script('liveness', { turns: [0, 8], overAt: 40, bornAt: 36 });
  const description = `${next.description}. The container replaces one that `
    + 'failed this probe';
  return { ...next, probe, description };
}

function script(kind: ProbeKind, options: ScriptOptions): Script {
  const {
    period = 5, delay = 0, successes = 1, failures = 3, turns = [],
    startedAt = 0, overAt = RUN_SECONDS + 1, bornAt = 0, answersIn = 0,
  } = options;
  const fields = [
    `periodSeconds ${period}`,
    delay > 0 ? `initialDelaySeconds ${delay}` : '',
    successes > 1 ? `successThreshold ${successes}` : '',
    turns.length > 0 ? `failureThreshold ${failures}` : '',
  ].filter((text) => text !== '').join(', ');
  const facts = [
    describeFailures(turns),
    answersIn > 0 ? ` and takes ${answersIn}s to run` : '',
    startedAt > 0 && kind !== 'startup' ? describeStartup(startedAt) : '',
    overAt <= RUN_SECONDS ? `. The container exits at ${overAt}s` : '',
  ].join('');
  return {
    kind, turns, startedAt, overAt, bornAt, answersIn,
    probe: {
      initialDelaySeconds: delay, periodSeconds: period,
      timeoutSeconds: answersIn + 1,
      successThreshold: successes, failureThreshold: failures,
    },
    description: `a ${kind} probe (${fields}) that ${facts}`,
  };
}

function describeStartup(startedAt: number): string {
  return startedAt === Infinity ? '. hasStarted stays false'
    : `. hasStarted becomes true at ${startedAt}s`;
}

function describeFailures(turns: readonly number[]): string {
  const spans: string[] = [];
  for (let i = 0; i < turns.length; i += 2) {
    const [from, to] = [turns[i]!, turns[i + 1]];
    spans.push(to === undefined
      ? `from ${from}s on` : `from ${from}s to ${to}s`);
  }
  return spans.length === 0 ? 'always succeeds'
    : `fails ${spans.join(' and ')}`;
}
