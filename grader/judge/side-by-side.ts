// Runs one scenario with the learner's component and again with the built-in
// one, and summarizes where the runs differ. The site and the CLI show the
// comparison once the learner has passed. It does not affect the score.

import { pairTimelines } from '@clusterwright/engine';
import type { Hop, SlotFill } from '@clusterwright/engine';
import { seconds } from '../kit/check.ts';
import { counted } from '../base/format-count.ts';
import type { Exercise } from '../exercise/exercise.ts';
import { playedIn } from '../checks/outcome-check.ts';
import { compare } from '../outcomes/index.ts';
import { writtenSeeds } from '../exercise/seeds.ts';
import { playTrial } from './trial.ts';
import type { Trial } from './trial.ts';
import type { PairedStep } from '../verdict/verdict.ts';

/** The comparison of the learner's run with the built-in component's run, as
 *  plain data. Its strings may quote the learner's output. */
export interface SideBySide {
  readonly scenario: string;
  readonly seed: string;
  /** The column heading for the run that the learner's is compared with: "the
   *  engine's" or "our solution". */
  readonly other: string;
  readonly sentence: string;
  /** Whether the learner's run and the reference run produce the same
   *  user-visible cluster state. */
  readonly isSameToUsers: boolean;
  /** The paired steps of the learner's run and the reference run, in time
   *  order. */
  readonly steps: readonly PairedStep[];
  /** The range of steps to show first. `to` is exclusive. */
  readonly focus: readonly [from: number, to: number];
}

export interface Sides {
  readonly yours: SlotFill;
  /** The exercise's reference solution. It is used for the comparison if the
   *  engine has no built-in version of the component. */
  readonly solution: SlotFill;
  readonly hop: Hop;
}

/** The maximum number of steps to pair per run. Pairing needs quadratic
 *  memory. */
const STEPS_MAX = 1_500;
const FOCUS = { before: 3, all: 12 } as const;
const QUOTE_MAX = 100;

/** Runs the scenario named by the exercise's `side_by_side` key with the
 *  learner's component and with the built-in one, and compares the runs. Throws
 *  if the key is missing. */
export async function playSideBySide(
  exercise: Exercise, { yours, solution, hop }: Sides,
): Promise<SideBySide> {
  const { slug, slot, scenarios, side_by_side: name } = exercise.spec;
  const scenario = scenarios.find((each) => each.name === name);
  if (scenario === undefined) {
    throw new Error(`expected the key side_by_side in the exercise ${slug}`);
  }
  const seed = String(writtenSeeds(scenario.seeds)[0] ?? 1);
  const play = (fill: SlotFill): Promise<Trial> =>
    playTrial(exercise, { scenario, seed, ordering: [] }, { slot: fill, hop });
  // The simulator has a built-in version of every component except the custom
  // controllers that an exercise defines under controllers/.
  const hasOwn = !slot.startsWith('controllers/');
  const other = hasOwn ? 'the engine\'s' : 'our solution';
  const mine = await play(yours);
  const theirs = await play(hasOwn ? 'reference' : solution);
  const steps = stepsOf(mine, theirs);
  const [seen] = compare(playedIn(theirs).outcome, playedIn(mine).outcome);
  return {
    scenario: scenario.name, seed, other, steps, focus: focusOf(steps),
    isSameToUsers: mine.ended === undefined && seen === undefined,
    sentence: mine.ended === undefined ? sentenceOn(steps, other, seen?.from)
      : `Your run ends early, at ${seconds(mine.run.endedAt)}: ${
        mine.ended.message}.`,
  };
}

function stepsOf({ run }: Trial, other: Trial): readonly PairedStep[] {
  // Ignore log lines, which would make two equivalent runs look different.
  const deedsOf = ({ entries }: Trial['run']): typeof entries => entries
    .filter((entry) => entry.kind !== 'says' || entry.trouble !== undefined);
  const rows = pairTimelines(deedsOf(run), deedsOf(other.run),
    { actor: run.actor, most: STEPS_MAX });
  // Each run was truncated to STEPS_MAX steps before pairing, so later rows
  // could show false differences. Drop them.
  return rows.slice(0, STEPS_MAX).map((row) => {
    const step = { ...row, isFirstWrong: false };
    Reflect.deleteProperty(step, 'entry');
    return step;
  });
}

/** Returns a range of steps around the first difference, or else around the
 *  first injected fault. */
function focusOf(steps: readonly PairedStep[]): SideBySide['focus'] {
  const apart = steps.findIndex(({ isEqual }) => !isEqual);
  const middle = apart >= 0 ? apart
    : steps.findIndex(({ kind }) => kind === 'fault');
  const from = Math.max(0,
    Math.min(middle - FOCUS.before, steps.length - FOCUS.all));
  return [from, Math.min(steps.length, from + FOCUS.all)];
}

/** Summarizes in one sentence how the learner's run differs from the reference
 *  run. `seenFrom` is the time in seconds of the first user-visible
 *  difference. */
function sentenceOn(
  steps: readonly PairedStep[], other: string, seenFrom: number | undefined,
): string {
  const users = seenFrom === undefined ? 'users have the same cluster'
    : `users first see a difference at ${seconds(seenFrom * 1000)}`;
  const [first, ...more] = steps.filter(({ isEqual }) => !isEqual);
  if (first === undefined) {
    const all = `${steps.length === STEPS_MAX ? 'first ' : ''}${
      counted(steps.length, 'step')}`;
    return `Yours and ${other} take the same ${all}, ${
      seenFrom === undefined ? 'and' : 'but'} ${users}.`;
  }
  return `The runs part at ${seconds(first.at)}, where ${
    partingText(first, other)}; ${more.length + 1} of ${
    counted(steps.length, 'step')} ${more.length === 0 ? 'differs' : 'differ'
  }, ${seenFrom === undefined ? 'but' : 'and'} ${users}.`;
}

function partingText(step: PairedStep, other: string): string {
  const { yours, reference, yoursAt, referenceAt } = step;
  if (yours !== undefined && reference !== undefined) {
    return `yours has ${quoted(yours)} and ${other} ${quoted(reference)}`;
  }
  const [has, lacks, later] = yours === undefined
    ? [other, 'yours', yoursAt] : ['yours', other, referenceAt];
  const text = quoted(yours ?? reference ?? '');
  return later === undefined ? `only ${has} has ${text}`
    : `${has} has ${text}, which ${lacks} has at ${seconds(later)}`;
}

function quoted(text: string): string {
  return `"${text.length > QUOTE_MAX ? `${text.slice(0, QUOTE_MAX)}…` : text}"`;
}
