// Test cases for `choose`. Each output is checked against the rules in
// model.ts. A wrong output fails the check whose rule it breaks.

import type { v1 } from '#engine';
import { cases } from '#kit';
import type { CaseFault } from '#kit';
import type { Learner, Preemption } from './contract.ts';
import { describeInput, inputs } from './inputs.ts';
import type { Input } from './inputs.ts';
import { faultIn } from './model.ts';
import type { Fault, RuleId } from './model.ts';

export const suite = cases<Learner, Input, CaseFault<RuleId>>({
  name: 'victims',
  inputs,
  describe: describeInput,
  run: (learner, { pod, on, budgets }) =>
    formatOutput(learner.choose(pod, on, budgets)),
  check(input, output, { broken, proven }) {
    const chosen = parseOutput(input, output);
    const fault = chosen === 'odd' ? malformed(output) : faultIn(input, chosen);
    if (fault === undefined) {
      for (const rule of provenBy(input, chosen)) proven.add(rule);
      return undefined;
    }
    // A special case names its own rule, unless a simpler case failed too.
    const look = broken.size === 0 ? input.waits.look : undefined;
    return broken.has(fault.rule) ? undefined : {
      ...fault, expected: `${fault.expected} for ${describeInput(input)}`,
      look: look ?? fault.look,
      // For a Pod with `preemptionPolicy: Never`, examining nodes at all is the
      // mistake, so the failure points at the learner's line that did so.
      isOrder: fault.rule === 'never-means-never',
    };
  },
  review(failed, { proven }) {
    // Code that never preempts a Pod gets no credit.
    if (!proven.has('boards-after-them')) proven.clear();
    return failed;
  },
});

/** Encodes a result: 'node-2: a b' for the first two Pods of node-2, or
 *  'nobody'. A malformed result is described instead. */
function formatOutput(chosen: Preemption | undefined): string {
  if (chosen === undefined) return 'nobody';
  const { nodeName, victims } = chosen ?? {};
  if (!Array.isArray(victims)) return 'a value without a victims array';
  const names = victims.map(labelOf);
  if (!names.every((name) => name.startsWith(`${nodeName}-`))) {
    return `a victim that is not a Pod on ${nodeName}`;
  }
  const letters = names.map((name) => name.slice(-1));
  return `${nodeName}: ${[...new Set(letters)].sort().join(' ')}`;
}

/** Identifies a Pod within its test case, as in 'node-2-a'. This comes from the
 *  UID, because two Pods on a node can have the same name. */
function labelOf(pod: v1.Pod | undefined): string {
  return pod?.metadata?.uid?.replace(/-\d+$/, '') ?? '';
}

/** Decodes an output such as 'node-2: a b'. Returns 'odd' if it is
 *  malformed. */
function parseOutput(
  { on }: Input, output: string,
): Preemption | undefined | 'odd' {
  if (output === 'nobody') return undefined;
  const [nodeName = '', letters] = output.split(': ');
  const info = on.find(({ node }) => node.metadata.name === nodeName);
  if (info === undefined || letters === undefined) return 'odd';
  const victims = info.pods
    .filter((pod) => letters.includes(labelOf(pod).slice(-1)));
  return { nodeName, victims };
}

/** Returns the preemption rules that a correct result for this input
 *  demonstrates, so that the learner gets credit for them. */
function provenBy(
  { pod, on }: Input, chosen: Preemption | 'odd' | undefined,
): RuleId[] {
  if (chosen === 'odd') return [];
  if (chosen === undefined) {
    return [pod.spec.preemptionPolicy === 'Never'
      ? 'never-means-never' : 'only-lower'];
  }
  const { pods } = on.find(({ node }) =>
    node.metadata.name === chosen.nodeName)!;
  return [
    'boards-after-them',
    ...chosen.victims.length < pods.length ? ['none-too-many' as const] : [],
    ...on.length > 1 ? ['least-harm' as const] : [],
  ];
}

function malformed(output: string): Fault {
  return {
    rule: 'boards-after-them',
    expected: 'choose to return undefined or { nodeName, victims }',
    happened: `your code returns ${output}`,
    look: 'what you return: the name of one of the nodes, and Pods from that '
      + "node's list",
  };
}
