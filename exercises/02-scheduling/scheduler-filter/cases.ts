// Test cases for `filter`. Each output is compared with the reason that
// kube-scheduler would give. A wrong output fails the check whose rule it
// breaks.

import { cases } from '#kit';
import type { CaseFault, FailedCase } from '#kit';
import { REASON } from './contract.ts';
import type { Learner } from './contract.ts';
import { inputs } from './inputs.ts';
import type { Difference, Input } from './inputs.ts';
import { describeInput, INSUFFICIENT, ruleBehind } from './messages.ts';
import { reasonsAgainst } from './model.ts';

/** The output of a filter that accepts the node. */
const ACCEPTED = String(undefined);

export const suite = cases<Learner, Input>({
  inputs,
  describe: describeInput,
  run: (learner, { pod, on }) => learner.filter(pod, on),
  check(input, output, { proven }) {
    const right = correctOutputs(input);
    if (right.includes(output)) {
      proven.add(brokenBy(ACCEPTED, right));
      return undefined;
    }
    const rule = brokenBy(output, right);
    return {
      rule,
      expected: `filter to return ${right.map(describeOutput).join(' or ')} `
        + `for ${describeInput(input, [...right, output])}`,
      happened: output === ACCEPTED ? 'your filter accepts the node'
        : `your filter returns ${describeOutput(output)}`,
      look: lookFor(output, right, input), isOrder: rule === 'says-why',
    };
  },
  review(failed, { outputs, proven }) {
    // A filter that accepts every node, or rejects every node, gets no credit.
    const hasAccepted = proven.has('binds-when-possible');
    if (hasAccepted && proven.size > 1) proven.add('says-why');
    else proven.clear();
    return firstFailures(failed, outputs);
  },
});

function correctOutputs({ pod, on }: Input): readonly string[] {
  const reasons = reasonsAgainst(pod, on);
  return reasons.length === 0 ? [ACCEPTED] : reasons;
}

type Failed = FailedCase<Input, CaseFault>;

/** Returns the first failure of each rule. A filter that overlooks one reason
 *  returns a later reason instead, even if its order is right. That is a single
 *  mistake, so it does not also fail the 'says-why' check. */
function firstFailures(
  failed: readonly Failed[], outputs: readonly string[],
): Failed[] {
  const first = new Map<string, Failed>();
  const wrong = new Set<string>();
  const overlooked = new Set<string>();
  for (const { input, index, fault } of failed) {
    const right = correctOutputs(input);
    const reason = right[0]!;
    wrong.add(nameOf(input.differences));
    if (outputs[index] === ACCEPTED) overlooked.add(reason);
    if (first.has(fault.rule)) continue;
    const isConsequence = hasSimplerFailure(input, wrong)
      || (overlooked.has(reason) && !outputs.includes(reason));
    if (fault.rule === 'says-why' && isConsequence) continue;
    const like = similarCaseIn(outputs, right);
    // A special case names its own rule, unless a simpler case failed too.
    const look = (first.size === 0 ? input.look : undefined) ?? fault.look;
    first.set(fault.rule, { input, index, fault: { ...fault, like, look } });
  }
  return [...first.values()];
}

function nameOf(differences: readonly Difference[]): string {
  return differences.map(({ words }) => words).join('; ');
}

/** Whether the filter already failed a simpler test case: the same Pod and node
 *  with one of the `differences` from the baseline removed. */
function hasSimplerFailure(
  { differences }: Input, wrong: ReadonlySet<string>,
): boolean {
  return differences.some((left) =>
    wrong.has(nameOf(differences.filter((each) => each !== left))));
}

function lookFor(
  output: string, [right]: readonly string[], input: Input,
): string {
  if (right === ACCEPTED) return ruleBehind(output, input);
  if (output === ACCEPTED) return ruleBehind(right!, input);
  const isReason = /^Insufficient [^\s,]+$/.test(output)
    || Object.values(REASON).some((reason) => reason === output);
  return isReason
    ? 'the order of your checks, which must be the order of REASON'
    : 'the string that you return, which must be exactly one reason from '
      + 'REASON';
}

/** Returns the index of a case in which the filter did return the expected
 *  reason, so that the failure message can point at the code that returned it.
 *  For a missing resource, any "Insufficient" reason will do, because the same
 *  code reports them all. */
function similarCaseIn(
  outputs: readonly string[], right: readonly string[],
): number | undefined {
  if (right.includes(ACCEPTED)) return undefined;
  const isShort = right.some((reason) => reason.startsWith(INSUFFICIENT));
  const found = outputs.findIndex((text) => right.includes(text));
  const like = found >= 0 || !isShort ? found
    : outputs.findIndex((text) => text.startsWith(INSUFFICIENT));
  return like >= 0 ? like : undefined;
}

/** The check that a wrong output fails. The checks for taints and for labels
 *  cover both directions: accepting too much, and rejecting too much. */
function brokenBy(output: string, [right]: readonly string[]): string {
  if (right !== ACCEPTED && output !== ACCEPTED) return 'says-why';
  const reason = right === ACCEPTED ? output : right;
  if (reason === REASON.mismatch) return 'keeps-selectors';
  if (reason === REASON.cordoned || reason === REASON.tainted) {
    return 'keeps-off-taints';
  }
  return right === ACCEPTED ? 'binds-when-possible' : 'no-overcommit';
}

function describeOutput(answer: string): string {
  return answer === ACCEPTED ? answer : `"${answer}"`;
}
