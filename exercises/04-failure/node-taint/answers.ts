// Holds what a learner's functions answered without a cluster against the real
// controller, and gives each wrong answer to the check that it breaks.

import { seconds } from '#kit';
import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import type { PerSecond, ZoneCount } from './contract.ts';
import { MANY, modeOf } from './journal.ts';
import type { Mode } from './journal.ts';
import { questions } from './questions.ts';
import type { Question } from './questions.ts';

const RATE: Readonly<Record<Mode, PerSecond>> =
  { usual: 0.1, slow: 0.01, hold: 0, dark: 0 };
const CHECK: Readonly<Record<Mode, string>> = {
  usual: 'one-per-ten-seconds', slow: 'holds-back', hold: 'holds-back',
  dark: 'all-dark-no-taint',
};
const LOOK: Readonly<Record<Exclude<Mode, 'usual'>, string>> = {
  hold: 'how many nodes, and which share of a zone, make you hold back',
  slow: 'what a large zone gets',
  dark: 'whether anybody anywhere can be seen',
};
/** What ways to calculate a rate may differ by, and ways to count time. */
const RATE_TOLERANCE = 1e-6;
const PAUSE_TOLERANCE_MS = 1_000;

interface Right {
  readonly mode: Mode;
  readonly answer: number;
  readonly tolerance: number;
}

/** What should be answered. */
export function rightAnswer(question: Question): Right {
  if ('rate' in question) {
    const mode = question.rate === RATE.slow ? 'slow' : 'usual';
    return {
      mode, answer: 1_000 / question.rate, tolerance: PAUSE_TOLERANCE_MS,
    };
  }
  const mode = question.allDark ? 'dark' : modeOf(question.zone);
  return { mode, answer: RATE[mode], tolerance: RATE_TOLERANCE };
}

/** The first wrong answer that breaks this check. */
export function wrongAnswer(run: Run, check: string): Failure | undefined {
  const { at, texts } = answersIn(run);
  for (const [asked, question] of [...questions()].entries()) {
    const said = texts[asked] ?? 'nothing';
    const { mode, answer, tolerance } = rightAnswer(question);
    const isRight = Math.abs(Number(said) - answer) <= tolerance;
    if (isRight || CHECK[mode] !== check) continue;
    return { at, entries: [], asked, ...'rate' in question
      ? pauseFailure(question.rate, answer, said)
      : rateFailure(question, mode, said) };
  }
  return undefined;
}

type Words = Pick<Failure, 'expected' | 'happened' | 'look'>;

function pauseFailure(rate: PerSecond, answer: number, said: string): Words {
  const time = Number(said);
  return {
    expected: `${seconds(answer)} from one node to the next at a rate of ${
      rate}`,
    happened: Number.isFinite(time)
      ? `your limiter lets the next one through after ${seconds(time)}`
      : 'your limiter lets no second one through',
    look: 'what mayTaint does with the rate',
  };
}

function rateFailure(
  { zone: { ready, notReady }, allDark }: {
    readonly zone: ZoneCount; readonly allDark: boolean;
  },
  mode: Mode,
  said: string,
): Words {
  const all = ready + notReady;
  const zone = allDark ? `a zone of ${all}, where no node anywhere is ready`
    : `a zone with ${notReady} of ${all} nodes not ready`;
  return {
    expected: `a rate of ${RATE[mode]} for ${zone}`,
    happened: `your zoneRate says ${said}`,
    look: mode === 'usual' ? whyNotUsual({ ready, notReady }, said)
      : LOOK[mode],
  };
}

/** Why a zone may have been taken for one in which to hold back. */
function whyNotUsual({ ready, notReady }: ZoneCount, said: string): string {
  if (said !== String(RATE.hold) && said !== String(RATE.slow)) {
    return 'how many nodes a second one in 10 s is';
  }
  if (ready === 0) return 'what you do where a zone has no ready node left';
  return notReady <= MANY ? 'how many nodes at least make you hold back'
    : 'which share of a zone makes you hold back';
}
