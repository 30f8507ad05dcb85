// Test cases for `afterExit` and `phaseOf`. Each output is compared with
// model.ts. A wrong output fails the check whose rule it breaks.

import type { Millis } from '#engine';
import { cases, catchAsOutput, describeMissing, THREW } from '#kit';
import type { CaseFault } from '#kit';
import type { Learner } from './contract.ts';
import { inputs } from './inputs.ts';
import type { Input, RestartInput } from './inputs.ts';
import { exitsSinceReset, expectationFor, isLong } from './model.ts';
import type { RuleId } from './model.ts';

export const suite = cases<Learner, Input, CaseFault<RuleId>>({
  inputs,
  run: (learner, input) => catchAsOutput(() => outputOf(learner, input)),
  check(input, output, { outputs, proven }) {
    const { rule, description, accepts } = expectationFor(input);
    let isRight = accepts(output);
    let isProof = true;
    if (rule === 'calm-resets' && input.about === 'restart') {
      // This case tests that a long run resets the restart back-off. Other
      // checks test the back-off's length, so accept any delay that the
      // learner's code also uses after that many exits. Give credit only if the
      // delay would differ without the reset.
      const wait = waitIn(input, output);
      const isMissing = output in MISSING_LOOKS || output.startsWith(THREW);
      isRight ||= !isMissing
        && wait === waitAfter(exitsSinceReset(input.exits), input, outputs);
      const unreset = waitAfter(input.exits.length, input, outputs);
      isProof = unreset !== undefined && wait !== unreset;
    }
    if (isRight) {
      if (isProof) proven.add(rule);
      return undefined;
    }
    // Code that gives up on a container that should restart has misread the
    // restart policy.
    const broken = output === 'leave' ? 'honours-policy' : rule;
    const name = input.about === 'phase' ? 'phaseOf' : 'afterExit';
    return {
      rule: broken,
      expected: `${description} for ${input.description}`,
      happened: `your ${name} ${describeOutput(input, output)}`,
      look: lookFor(input, output, broken),
    };
  },
  review(failed, { outputs, proven }) {
    // An immediate first restart gets no credit if the code never waits before
    // any restart.
    const everWaits = inputs().some((input, i) =>
      input.about === 'restart' && Number(outputs[i]) > input.now);
    if (!everWaits) proven.delete('first-at-once');
    return failed;
  },
});

function outputOf(learner: Learner, input: Input): string {
  if (input.about === 'phase') {
    const phase = learner.phaseOf(input.pod, input.now);
    return describeMissing(phase) ?? phase;
  }
  const decision = learner.afterExit(input.policy, input.exits, input.now);
  return describeMissing(decision)
    ?? (decision.do === 'wait' ? String(decision.until) : decision.do);
}

/** Returns how long the learner's code waited for a container that crashed
 *  quickly `count` times. It looks up the test case that has the same restart
 *  policy and the same time since the last exit as the input `like`. */
function waitAfter(
  count: number, like: RestartInput, outputs: readonly string[],
): string | Millis | undefined {
  const index = inputs().findIndex((other) => other.about === 'restart'
    && other.policy === like.policy && other.exits.length === count
    && other.exits.every((exit) => exit.code !== 0 && !isLong(exit))
    && other.now - lastExitOf(other) === like.now - lastExitOf(like));
  return index < 0 ? undefined
    : waitIn(inputs()[index] as RestartInput, outputs[index] ?? 'nothing');
}

/** Converts an output of `afterExit` to the delay between the last exit and the
 *  restart. Decisions such as 'start' stay words. */
function waitIn(input: RestartInput, output: string): string | Millis {
  const until = Number(output);
  if (Number.isNaN(until)) return output;
  return until <= input.now ? 'start' : until - lastExitOf(input);
}

function lastExitOf({ exits }: RestartInput): Millis {
  return exits.at(-1)!.finishedAt;
}

const LOOKS: Readonly<Record<RuleId, string>> = {
  'honours-policy': 'the policy, and the code of the last end',
  'first-at-once': 'what is different after the first end',
  'waits-double': 'from which moment you count, and how often it has failed',
  'calm-resets': 'how long the last run was',
  'phase-tells': 'which of its containers will run again',
};
/** Hints on where to look for the bug when the learner's function returned no
 *  usable value. */
const MISSING_LOOKS: Readonly<Record<string, string>> = {
  nothing: 'which way through it ends without a return',
  'a promise': 'the word async, which makes a promise of every answer',
};

function lookFor(input: Input, output: string, rule: RuleId): string {
  if (output.startsWith(THREW)) return 'what it does with what it is given';
  const isEarlier = rule === 'calm-resets' && input.about === 'restart'
    && !isLong(input.exits.at(-1)!);
  return MISSING_LOOKS[output]
    ?? (isEarlier ? 'which of its earlier runs was a long one' : LOOKS[rule]);
}

function describeOutput(input: Input, output: string): string {
  if (output.startsWith(THREW)) return `ends in ${output}`;
  if (output in MISSING_LOOKS) return `gives back ${output}`;
  const until = Number(output);
  if (input.about === 'phase' || Number.isNaN(until)) return `says '${output}'`;
  const after = (until - lastExitOf(input)) / 1000;
  return `says to wait until ${after}s after its end`;
}
