// Holds the deadlines that a learner's function gave without a cluster against
// the real controller's, and gives each wrong one to the check that it breaks.
// For each taint upstream takes the first toleration that matches, and looks no
// further (GetMatchingTolerations in pkg/apis/core/v1/helper); of these it
// takes the shortest time (getMinTolerationTime in
// pkg/controller/tainteviction). So the shortest of all that match is wrong.

import { toleratedSeconds } from '#engine';
import type { v1 } from '#engine';
import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { questions, SINCE } from './questions.ts';

/** The first Pod about which deadline is wrong in the way that this check
 *  forbids. */
export function wrongDeadline(run: Run, check: string): Failure | undefined {
  const { at, texts } = answersIn(run);
  for (const [asked, { pod, taints, words }] of [...questions()].entries()) {
    const said = texts[asked] ?? 'nothing';
    const { tolerations = [] } = pod.spec;
    const seconds = toleratedSeconds(taints, tolerations);
    const isChoice = tolerations.length > 1;
    if (brokenBy(seconds, isChoice) !== check) continue;
    if (isRight(said, seconds)) continue;
    return {
      expected: `${wordsFor(seconds)} for ${words}`,
      happened: `your deadline says ${inWords(said)}`,
      at, look: lookFor(seconds, tolerations, taints), entries: [], asked,
    };
  }
  return undefined;
}

/** The check that a wrong deadline fails. A Pod with several tolerations tests
 *  above all whether the learner's code picks the right one of them. */
function brokenBy(seconds: number, isChoice: boolean): string {
  if (seconds === 0) return 'untolerated-at-once';
  return seconds === Infinity && !isChoice ? 'forever-stays' : 'waits-its-time';
}

function lookFor(
  seconds: number,
  tolerations: readonly v1.Toleration[],
  taints: readonly v1.Taint[],
): string {
  if (seconds === 0) {
    return tolerations.some(({ tolerationSeconds: time }) => time === 0)
      ? 'what a tolerationSeconds of 0 means'
      : 'what you do where no toleration matches a taint';
  }
  if (taints.length > 1) return 'whose time counts where there are two taints';
  if (tolerations.length > 1) {
    return 'which toleration counts where two match one taint';
  }
  return seconds === Infinity ? 'what a toleration without seconds means'
    : 'where the Pod says how long it bears the taint';
}

function isRight(said: string, seconds: number): boolean {
  const time = said === 'never' ? Infinity : said === 'now' ? SINCE
    : Number(said);
  // What was due before is due now.
  return seconds === 0 ? time <= SINCE : time === SINCE + seconds * 1_000;
}

function wordsFor(seconds: number): string {
  if (seconds === Infinity) return "'never'";
  return seconds === 0 ? "'now'" : `since + ${seconds * 1_000}`;
}

function inWords(said: string): string {
  const after = Number(said) - SINCE;
  if (Number.isNaN(after)) return `'${said}'`;
  return `since ${after < 0 ? '-' : '+'} ${Math.abs(after)}`;
}
