// Test cases for `scores`. Each output is compared with kube-scheduler's
// scores. A wrong output fails the checks whose rules it breaks.

import type { NodeName } from '#engine';
import { cases, describeMissing } from '#kit';
import type { Learner, Scores } from './contract.ts';
import { describeInput, inputs } from './inputs.ts';
import type { Input } from './inputs.ts';
import { isScore, detailedScores } from './model.ts';
import type { Plugin, Score } from './model.ts';

const CHECK: Readonly<Record<Plugin, string>> = {
  NodeResourcesFit: 'worked-example', TaintToleration: 'soft-not-hard',
  NodeAffinity: 'soft-not-hard', PodTopologySpread: 'spreads-replicas',
};
const RULES = ['in-range', ...Object.values(CHECK), 'picks-a-best-node'];

export const suite = cases<Learner, Input>({
  name: 'scores',
  inputs,
  describe: describeInput,
  run(learner, { plugin, pod, feasible }) {
    // Save the node names before calling the learner's `scores`, which may sort
    // `feasible` in place.
    const names = feasible.map(({ node }) => node.metadata.name);
    const given: unknown = learner.scores(pod, feasible);
    if (!(given instanceof Map)) return describeMissing(given) ?? 'no Map';
    return names.map((name) =>
      String(scoresOf(given, name)?.[plugin] ?? 'nothing')).join(' ');
  },
  check(input, output, { outputs, broken }) {
    const right = correctScores(input);
    const hasChanged = input.isAgain && output !== outputs[0];
    const expected = hasChanged ? `${describeOutput(outputs[0]!)} again`
      : describeOutput(right.map((score) => score.right).join(' '));
    const rules = hasChanged ? ['in-range'] : brokenBy(input, output, right);
    return rules.filter((rule) => !broken.has(rule)).map((rule) => ({
      rule,
      expected: `${input.plugin} ${expected} for ${describeInput(input)}`,
      happened: `your scores say ${describeOutput(output)}`,
      look: lookFor(rule, input, output), part: wrongPart(input, output, right),
    }));
  },
  review(failed, { outputs, proven }) {
    // Code that never prefers one node to another gets no credit.
    if (outputs.some((output) => new Set(output.split(' ')).size > 1)) {
      for (const rule of RULES) proven.add(rule);
    }
    return failed;
  },
});

/** Gets a node's scores from the learner's return value, which may be
 *  anything. */
export function scoresOf(
  given: unknown, name: NodeName,
): Partial<Scores> | undefined {
  return given instanceof Map ? given.get(name) ?? undefined : undefined;
}

/** The correct score of each node, for the plugin that the input tests. */
export function correctScores(
  { plugin, pod, feasible }: Input,
): readonly Score[] {
  return [...detailedScores(pod, feasible).values()]
    .map((each) => each[plugin]);
}

/** The checks that an output fails. A value that is not a valid score also
 *  fails the plugin's own check. */
function brokenBy(
  { plugin }: Input, output: string, scores: readonly Score[],
): readonly string[] {
  const given = output.split(' ');
  const isWhole = given.length === scores.length
    && given.every((each) => /^\d+$/.test(each) && isScore(Number(each)));
  if (!isWhole) return ['in-range', CHECK[plugin]];
  if (given.every((each, i) => isNear(Number(each), scores[i]!, plugin))) {
    return [];
  }
  // If all nodes are equally good, accept any score, as long as every node gets
  // the same one.
  const isLevel = plugin !== 'NodeResourcesFit'
    && new Set(scores.map(({ right }) => right)).size === 1;
  return isLevel && new Set(given).size === 1 ? [] : [CHECK[plugin]];
}

/** Whether the learner's score matches the correct one. Rounding in either
 *  direction is accepted, except that NodeResourcesFit must be rounded down. */
function isNear(output: number, { exact, right }: Score, plugin: Plugin) {
  return output === right || (plugin === 'NodeResourcesFit'
    ? output === Math.floor(exact) : Math.abs(output - exact) < 1);
}

/** Returns the first wrong NodeResourcesFit score, so that the failure message
 *  can point at the function that returned it. The other plugins' scores come
 *  from comparing all nodes, so no single function call can be blamed. */
function wrongPart(
  { plugin }: Input, output: string, scores: readonly Score[],
): string {
  if (plugin !== 'NodeResourcesFit') return '';
  return output.split(' ').find((each, i) =>
    each !== String(scores[i]?.right)) ?? '';
}

/** Formats an output for a message, turning '62 50 37' into '62, 50, 37'. */
function describeOutput(answer: string): string {
  return /^[-\d. ]+$/.test(answer) ? answer.replaceAll(' ', ', ') : answer;
}

function lookFor(
  check: string, { plugin, podVariant }: Input, output: string,
): string {
  if (check === 'in-range') {
    return /\./.test(output) ? 'where you round'
      : 'what you return for each node';
  }
  switch (plugin) {
    case 'NodeResourcesFit': return podVariant.spec === undefined
      ? 'whose requests you count, and when you round'
      : 'what you count for each container of this Pod';
    case 'TaintToleration':
      return 'which taints you count, and what you divide by';
    case 'NodeAffinity': return 'what you divide the weights by';
    case 'PodTopologySpread': return 'which Pods you take for siblings';
  }
}
