// Holds what afterExit and phaseOf have answered without a cluster against the
// real kubelet's rules, and gives each wrong answer to the check that it
// breaks.

import type { Millis, v1 } from '#engine';
import { THREW } from '#kit';
import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import type { Container, Exit, PodNow } from './contract.ts';
import { questions } from './questions.ts';
import type { Question } from './questions.ts';

const BASE_MS: Millis = 10_000;
const MOST_MS: Millis = 300_000;
const CALM_MS: Millis = 600_000;
/** The real kubelet comes up to half as late again, on its own seconds. */
const LATE = 1.5;
const GRID_MS: Millis = 2_000;

/** Runs of a few seconds say nothing about calm. */
const LONG_MS: Millis = 60_000;

const LOOKS: Readonly<Record<string, string>> = {
  'honours-policy': 'the policy, and the code of the last end',
  'first-at-once': 'what is different after the first end',
  'waits-double': 'from which moment you count, and how often it has failed',
  'calm-resets': 'how long the last run was',
  'phase-tells': 'which of its containers will run again',
};
/** Where it gives back what is no answer at all. */
const ODD_LOOKS: Readonly<Record<string, string>> = {
  nothing: 'which way through it ends without a return',
  'a promise': 'the word async, which makes a promise of every answer',
};

interface Answer {
  /** Which question it was. */
  readonly asked: number;
  readonly question: Question;
  readonly said: string;
  readonly wanted: Wanted;
}

interface Wanted {
  readonly check: string;
  readonly words: string;
  readonly isRight: (said: string) => boolean;
}

function answersTo(run: Run): readonly Answer[] {
  const { texts } = answersIn(run);
  return [...questions()].map((question, asked) => ({
    asked, question, said: texts[asked] ?? 'nothing',
    wanted: wantedFor(question),
  }));
}

/** The first question whose answer is wrong in the way that this check
 *  forbids. */
export function wrongAnswer(run: Run, check: string): Failure | undefined {
  const all = answersTo(run);
  // Who gives up what has to go on has misread the policy.
  const wrong = all.find((answer) => !isRight(answer, all)
    && check === (answer.said === 'leave' ? 'honours-policy'
      : answer.wanted.check));
  if (wrong === undefined) return undefined;
  const { question, said, wanted, asked } = wrong;
  const who = question.about === 'phase' ? 'phaseOf' : 'afterExit';
  return {
    expected: `${wanted.words} for ${question.words}`,
    happened: `your ${who} ${inWords(said, question)}`,
    at: answersIn(run).at, look: lookFor(wrong, check), entries: [], asked,
  };
}

/** Whether an answer shows the property, and not only a function that says the
 *  same of everybody. */
export function isProven(run: Run, check: string): boolean {
  const all = answersTo(run);
  const isWaiting = all.some(({ question, said }) =>
    question.about === 'restart' && Number(said) > question.now);
  return all.some((answer) => {
    const { question, said, wanted } = answer;
    if (wanted.check !== check || !isRight(answer, all)) return false;
    if (check === 'first-at-once') return isWaiting && said !== 'leave';
    if (check !== 'calm-resets' || question.about !== 'restart') return true;
    // Without the calm run it would have been another wait.
    const other = inARow(question.exits.length, question, all);
    return other !== undefined && waitIn(answer) !== waitIn(other);
  });
}

function isRight(answer: Answer, all: readonly Answer[]): boolean {
  const { question, said, wanted } = answer;
  if (wanted.isRight(said)) return true;
  const isOdd = said in ODD_LOOKS || said.startsWith(THREW);
  if (isOdd || wanted.check !== 'calm-resets' || question.about !== 'restart') {
    return false;
  }
  // How long a wait is others ask. Here it has to be that of a container that
  // has ended as often since its calm run, and never before.
  const { exits } = question;
  const like = inARow(exits.length - calmIn(exits), question, all);
  return like !== undefined && waitIn(answer) === waitIn(like);
}

/** What was said of a container that has failed so often, and soon each time,
 *  under the same policy and as long after its end. */
function inARow(
  count: number,
  { policy, exits, now }: Question & { readonly about: 'restart' },
  all: readonly Answer[],
): Answer | undefined {
  return all.find(({ question: other }) => other.about === 'restart'
    && other.policy === policy && other.exits.length === count
    && other.exits.every((exit) => exit.code !== 0 && !isLong(exit))
    && other.now - endOf(other.exits) === now - endOf(exits));
}

/** 'start', or how long after its end a container is to start. */
function waitIn({ question, said }: Answer): string | Millis {
  const until = Number(said);
  if (question.about === 'phase' || Number.isNaN(until)) return said;
  return until <= question.now ? 'start' : until - endOf(question.exits);
}

function endOf(exits: readonly Exit[]): Millis {
  return exits.at(-1)!.finishedAt;
}

function isLong({ startedAt, finishedAt }: Exit): boolean {
  return finishedAt - startedAt > LONG_MS;
}

function lookFor({ question, said }: Answer, check: string): string {
  const odd = said.startsWith(THREW) ? 'what it does with what it is given'
    : ODD_LOOKS[said];
  if (odd !== undefined) return odd;
  const isEarlier = check === 'calm-resets' && question.about === 'restart'
    && !isLong(question.exits.at(-1)!);
  return isEarlier ? 'which of its earlier runs was a long one'
    : LOOKS[check]!;
}

function wantedFor(question: Question): Wanted {
  if (question.about === 'phase') {
    const phase = phaseOf(question.pod, question.now);
    return {
      check: 'phase-tells', words: phase, isRight: (said) => said === phase,
    };
  }
  const { policy, exits, now } = question;
  const last = exits.at(-1)!;
  const isOver = policy === 'Never' || (policy === 'OnFailure'
    && last.code === 0);
  if (isOver) {
    return {
      check: 'honours-policy', words: "'leave'",
      isRight: (said) => said === 'leave',
    };
  }
  const waitMs = waitAfter(exits);
  const due = last.finishedAt + waitMs;
  const latest = last.finishedAt + waitMs * LATE + GRID_MS;
  const isNow = (said: string): boolean =>
    said === 'start' || Number(said) <= now;
  return {
    check: checkFor(exits, waitMs),
    words: due <= now ? "'start'"
      : `a wait until ${waitMs / 1000}s after its end`,
    isRight: (said) => (due <= now
      // Who waits a little longer may still do so.
      ? isNow(said) || (waitMs > 0 && Number(said) <= latest)
      : Number(said) >= due && Number(said) <= latest),
  };
}

function checkFor(exits: readonly Exit[], waitMs: Millis): string {
  if (exits.some(isLong) && exits.length > 1) return 'calm-resets';
  return waitMs === 0 ? 'first-at-once' : 'waits-double';
}

/** The run that made up for all before it; the first, if there is none. */
function calmIn(exits: readonly Exit[]): number {
  return Math.max(exits.findLastIndex(({ startedAt, finishedAt }) =>
    finishedAt - startedAt > CALM_MS), 0);
}

/** 0 after the first end in a row, then 10, 20 … 300 s. */
function waitAfter(exits: readonly Exit[]): Millis {
  const inRow = exits.length - calmIn(exits);
  let waitMs = 0;
  for (let i = 1; i < inRow; i += 1) {
    waitMs = waitMs === 0 ? BASE_MS : Math.min(2 * waitMs, MOST_MS);
  }
  return waitMs;
}

/** Upstream: getPhase, by what its containers have behind and before them. */
function phaseOf({ spec }: v1.Pod, { containers }: PodNow): v1.PodPhase {
  const find = ({ name }: v1.Container): Container | undefined =>
    containers.find((each) => each.name === name);
  const hasFailed = (now: Container | undefined): boolean =>
    now?.restart === 'never' && now.exitCode !== 0;
  if ((spec.initContainers ?? []).map(find).some(hasFailed)) return 'Failed';
  const apps = spec.containers.map(find);
  const isNew = (now: Container | undefined): boolean => now === undefined
    || (now.state === 'created' && now.restartCount === 0);
  if (apps.some(isNew)) return 'Pending';
  if (apps.some((now) => now?.restart !== 'never')) return 'Running';
  return apps.some(hasFailed) ? 'Failed' : 'Succeeded';
}

function inWords(said: string, question: Question): string {
  if (said.startsWith(THREW)) return `ends in ${said}`;
  if (said in ODD_LOOKS) return `gives back ${said}`;
  const until = Number(said);
  if (question.about === 'phase' || Number.isNaN(until)) {
    return `says '${said}'`;
  }
  const after = (until - endOf(question.exits)) / 1000;
  return `says to wait until ${after}s after its end`;
}
