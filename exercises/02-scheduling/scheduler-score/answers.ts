// Holds what a learner's scores say without a cluster against what the real
// scheduler would, and gives each wrong answer to the check that it breaks.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { questions, wordsOf } from './questions.ts';
import type { Question } from './questions.ts';
import { judgedScores } from './right-scores.ts';
import type { Score } from './right-scores.ts';
import { isScore } from './totals.ts';
import type { Plugin } from './totals.ts';

const CHECK: Readonly<Record<Plugin, string>> = {
  NodeResourcesFit: 'worked-example', TaintToleration: 'soft-not-hard',
  NodeAffinity: 'soft-not-hard', PodTopologySpread: 'spreads-replicas',
};

/** Run -> check -> the first answer that breaks it. */
const known = new WeakMap<Run, ReadonlyMap<string, Failure>>();

/** Finds the smallest question with an answer that this check forbids. */
export function wrongAnswer(run: Run, check: string): Failure | undefined {
  let found = known.get(run);
  if (found === undefined) known.set(run, found = judgeAnswers(run));
  return found.get(check);
}

/** Tells whether any node was ever better than another: who says nothing of
 *  nodes says nothing wrong. */
export function hasPreference(run: Run): boolean {
  return answersIn(run).texts.some((text) =>
    new Set(text.split(' ')).size > 1);
}

function judgeAnswers(run: Run): ReadonlyMap<string, Failure> {
  const { at, texts } = answersIn(run);
  const failures = new Map<string, Failure>();
  for (const [asked, question] of [...questions()].entries()) {
    const said = texts[asked] ?? 'nothing';
    const right = rightAnswer(question);
    const hasChanged = question.isAgain && said !== texts[0];
    const expected = hasChanged ? `${inWords(texts[0]!)} again`
      : inWords(right.map((score) => score.right).join(' '));
    for (const check of hasChanged ? ['in-range']
      : brokenBy(question, said, right)) {
      if (failures.has(check)) continue;
      failures.set(check, {
        expected: `${question.plugin} ${expected} for ${wordsOf(question)}`,
        happened: `your scores say ${inWords(said)}`,
        at, look: lookFor(check, question, said), entries: [], asked,
        part: wrongPart(question, said, right),
      });
    }
  }
  return failures;
}

/** Gives the right score of each of the question's nodes. */
export function rightAnswer(
  { plugin, pod, feasible }: Question,
): readonly Score[] {
  return [...judgedScores(pod, feasible).values()].map((each) => each[plugin]);
}

/** Names the checks that an answer breaks. What is no score is not a right one
 *  either. */
function brokenBy(
  { plugin }: Question, said: string, scores: readonly Score[],
): readonly string[] {
  const given = said.split(' ');
  const isWhole = given.length === scores.length
    && given.every((each) => /^\d+$/.test(each) && isScore(Number(each)));
  if (!isWhole) return ['in-range', CHECK[plugin]];
  if (given.every((each, i) => isNear(Number(each), scores[i]!, plugin))) {
    return [];
  }
  // Accepts any number where no node is better than another.
  const isLevel = plugin !== 'NodeResourcesFit'
    && new Set(scores.map(({ right }) => right)).size === 1;
  return isLevel && new Set(given).size === 1 ? [] : [CHECK[plugin]];
}

/** Allows other ways to round, since nobody would notice. Only the first number
 *  has to be rounded down. */
function isNear(said: number, { exact, right }: Score, plugin: Plugin) {
  return said === right || (plugin === 'NodeResourcesFit'
    ? said === Math.floor(exact) : Math.abs(said - exact) < 1);
}

/** Finds the first wrong number that a function of its own may have returned.
 *  The others come about where all nodes are compared. */
function wrongPart(
  { plugin }: Question, said: string, scores: readonly Score[],
): string {
  if (plugin !== 'NodeResourcesFit') return '';
  return said.split(' ').find((each, i) =>
    each !== String(scores[i]?.right)) ?? '';
}

/** '62 50 37' -> '62, 50, 37' */
function inWords(answer: string): string {
  return /^[-\d. ]+$/.test(answer) ? answer.replaceAll(' ', ', ') : answer;
}

function lookFor(
  check: string, { plugin, podWay }: Question, said: string,
): string {
  if (check === 'in-range') {
    return /\./.test(said) ? 'where you round'
      : 'what you return for each node';
  }
  switch (plugin) {
    case 'NodeResourcesFit': return podWay.spec === undefined
      ? 'whose requests you count, and when you round'
      : 'what you count for each container of this Pod';
    case 'TaintToleration':
      return 'which taints you count, and what you divide by';
    case 'NodeAffinity': return 'what you divide the weights by';
    case 'PodTopologySpread': return 'which Pods you take for siblings';
  }
}
