// One scenario played twice, with the learner's part and with the engine's own,
// and a sentence that says whether and where the two runs differ. Page and
// runner show it after a pass; it pays no points.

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

/** Plain data. Its texts may quote what a learner's code has written. */
export interface SideBySide {
  readonly scenario: string;
  readonly seed: string;
  /** Heading of the second run: "the engine's" or "our solution". */
  readonly other: string;
  readonly sentence: string;
  /** Tells whether users have the same cluster in both runs. */
  readonly isSameToUsers: boolean;
  /** Steps of both runs, in order of time. */
  readonly steps: readonly PairedStep[];
  /** Indices from and before which the steps are worth a first look. */
  readonly focus: readonly [from: number, to: number];
}

export interface Sides {
  readonly yours: SlotFill;
  /** Stands in where the engine has no component for the slot. */
  readonly solution: SlotFill;
  readonly hop: Hop;
}

/** Steps of each run that are paired. Pairing takes their square in memory. */
const STEPS_MAX = 1_500;
const FOCUS = { before: 3, all: 12 } as const;
const QUOTE_MAX = 100;

/** Throws a sentence for an exercise without the key `side_by_side`. */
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
  // Slots of an exercise's own controllers are the only empty ones.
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
  // Lines of a log are no deeds, and would part two runs that do the same.
  const deedsOf = ({ entries }: Trial['run']): typeof entries => entries
    .filter((entry) => entry.kind !== 'says' || entry.trouble !== undefined);
  const rows = pairTimelines(deedsOf(run), deedsOf(other.run),
    { actor: run.actor, most: STEPS_MAX });
  // Leaves out later rows: long runs are cut, each at another step.
  return rows.slice(0, STEPS_MAX).map((row) => {
    const step = { ...row, isFirstWrong: false };
    Reflect.deleteProperty(step, 'entry');
    return step;
  });
}

/** Begins before the first difference, or else at the first fault. */
function focusOf(steps: readonly PairedStep[]): SideBySide['focus'] {
  const apart = steps.findIndex(({ isEqual }) => !isEqual);
  const middle = apart >= 0 ? apart
    : steps.findIndex(({ kind }) => kind === 'fault');
  const from = Math.max(0,
    Math.min(middle - FOCUS.before, steps.length - FOCUS.all));
  return [from, Math.min(steps.length, from + FOCUS.all)];
}

/** `seenFrom` is the second from which users can tell the runs apart. */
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
