// Test cases for `lead`, the learner's leader election. Each case runs it as
// one candidate through a script of events and checks its calls. A broken rule
// is reported with the shortest script that shows it.

import type { Millis } from '#engine';
import { cases } from '#kit';
import type { CaseFault, FailedCase } from '#kit';
import type { Learner } from './contract.ts';
import { runScripts, TRANSCRIPT_MAX } from './driver.ts';
import type { Call } from './driver.ts';
import { describeScript, formatSeconds, scripts } from './inputs.ts';
import type { Script } from './inputs.ts';
import { Monitor } from './model.ts';
import type { RuleId, Violation } from './model.ts';

interface TimedFault extends CaseFault<RuleId> {
  /** When the candidate broke an election rule, measured from the start of the
   *  test script. */
  readonly when: Millis;
}

type Failed = FailedCase<Script, TimedFault>;

interface Found {
  readonly violation: Violation;
  /** When the candidate broke an election rule, measured from the start of the
   *  test script. */
  readonly when: Millis;
  /** The candidate's call that broke the rule. Absent if it failed to act. */
  readonly call?: Call;
}

const SHARED = 'what your calls of lead share: the same story went well while '
  + 'it was the first and only one';
const DATES = 'where you go by a date, which only its own machine believes';
const NO_TRANSCRIPT: Violation = [
  'takes-over', 'a candidate that can be followed through the story',
  'left no account', 'what keeps it from waiting',
];

export const suite = cases<Learner, Script, TimedFault>({
  scenario: 'questions',
  inputs: scripts,
  runAll: runScripts,
  outputLimit: TRANSCRIPT_MAX,
  check(script, transcript, { index, proven }) {
    const found = faultIn(script, transcript, proven);
    if (found === undefined) return undefined;
    const { violation: [rule, expected, happened, look], when, call } = found;
    return {
      rule, look, when,
      expected: `${expected} (${describeScript(script, when)})`,
      happened: `at ${formatSeconds(when)} of that story you ${happened}`,
      // Point the failure at the learner's call that broke the rule. If the
      // mistake was a missing call, there is no line to point at.
      ...call ? placeOf(call, index) : { asked: undefined },
    };
  },
  review(failed, { proven }) {
    // A candidate gets credit for rules only if it has taken over from a Lease
    // holder that stopped renewing.
    if (!proven.has('one-at-the-helm')) proven.clear();
    const all = blamingDates(failed);
    const [first] = all;
    // Case 1 repeats case 0. If case 1 is the first to fail, the learner's code
    // must be sharing state between calls.
    return first?.index === 1
      ? [{ ...first, fault: { ...first.fault, look: SHARED } }]
      : all.toSorted((a, b) =>
        sizeOf(a) - sizeOf(b) || a.fault.when - b.fault.when);
  },
});

/** If a rule breaks only in scripts with clock skew, the real mistake is that
 *  the candidate trusts wall-clock timestamps, so the `own-clock` check fails
 *  instead. */
function blamingDates(failed: readonly Failed[]): Failed[] {
  const withoutSkew = new Set(failed
    .filter(({ input, fault }) => !isSkewed(input, fault.when))
    .map(({ fault }) => fault.rule));
  return failed.map((each) => (withoutSkew.has(each.fault.rule) ? each
    : { ...each, fault: { ...each.fault, rule: 'own-clock', look: DATES } }));
}

/** The number of scripted events before a test case failed, used to report the
 *  simplest failure first. */
function sizeOf({ input, fault }: Failed): number {
  return input.events.filter(({ at }) => at <= fault.when).length;
}

function isSkewed({ events }: Script, when: Millis): boolean {
  return events.some(({ is, at }) => is === 'skew' && at <= when);
}

function placeOf([at, , what]: Call, asked: number) {
  const verb = typeof what === 'object' ? what.verb : what;
  return { asked, step: { call: verb, at: at + 0.5 } };
}

function faultIn(
  script: Script, text: string, proven: Set<RuleId>,
): Found | undefined {
  const monitor = new Monitor(script);
  try {
    const calls = JSON.parse(text) as readonly Call[];
    for (const [i, call] of calls.entries()) {
      const [, when, what] = call;
      const [due = 0, missed] = monitor.overdue(when) ?? [];
      if (missed !== undefined) return { violation: missed, when: due };
      const violation = monitor.follow(call, calls[i + 1]);
      if (violation !== undefined) return { violation, when, call };
      if (what === 'over' && when === script.ends) return undefined;
    }
  } catch {
    // A transcript comes from the sandbox and may be malformed.
  } finally {
    for (const rule of monitor.proven) proven.add(rule);
    if (monitor.proven.has('one-at-the-helm')
      && isSkewed(script, script.ends)) {
      proven.add('own-clock');
    }
  }
  return { violation: NO_TRANSCRIPT, when: 0 };
}
