// One trial of a submission once more, as the lanes that a player shows.
import { lanesOf } from '../../engine/index.ts';
import type { Hop, LanesData, LanesOptions } from '../../engine/index.ts';
import type { Exercise } from '../../grader/exercise/exercise.ts';
import type { Program, SandboxMaker } from '../../grader/sandbox/sandbox.ts';
import { playTrial } from '../../grader/judge/trial.ts';
import type { Trial, TrialSpec } from '../../grader/judge/trial.ts';
import { writtenSeeds } from '../../grader/exercise/seeds.ts';
import { valuesIn } from '../../grader/debug/variable-values.ts';
import { figureOf } from '../widgets/figure/from-journal.ts';
import type { PlayerData } from '../widgets/player/data.ts';
import type { ValuesSeen, ValuesWanted } from '../workbench/judge.ts';
import type { ReplayPoint } from '../workbench/replay-point.ts';
import type { PageExercise } from './exercise-parts.ts';

export interface Ground {
  readonly sandboxes: SandboxMaker;
  readonly hop: Hop;
}

/** More events than this are cut to those around the first wrong one. */
const EVENTS_MAX = 160;
const AROUND = { before: 60, after: 40 } as const;

type Place = Pick<ReplayPoint, 'scenario' | 'seed' | 'ordering'>;

function specOf(exercise: Exercise, point: Place): TrialSpec {
  const { seed, ordering } = point;
  const scenario = exercise.spec.scenarios
    .find(({ name }) => name === point.scenario);
  if (scenario === undefined) {
    throw new Error(`there is no scenario "${point.scenario}"`);
  }
  return { scenario, seed, ordering };
}

async function trialOf(
  exercise: Exercise, program: Program, point: Place,
  { sandboxes, hop }: Ground,
): Promise<Trial> {
  const spec = specOf(exercise, point);
  const sandbox = await sandboxes.open();
  try {
    await sandbox.load(program);
    return await playTrial(exercise, spec, {
      slot: { realm: () => sandbox.realm() }, hop,
    });
  } finally {
    sandbox.close();
  }
}

/** What each line of the learner's had in hand, in a trial that is played for
 *  it. Of a scenario it is the one with the first seed. */
export async function seenValues(
  exercise: Exercise, program: Program, wanted: ValuesWanted, ground: Ground,
): Promise<ValuesSeen> {
  const scenarios = exercise.spec.scenarios.map(({ name }) => name);
  const {
    scenario = scenarios[0]!, ordering = [],
    seed = String(writtenSeeds(exercise.spec.scenarios
      .find(({ name }) => name === scenario)?.seeds ?? [])[0] ?? 1),
  } = wanted;
  const place = { scenario, seed, ordering };
  const { run, ended } = await trialOf(exercise, program, place, ground);
  if (ended !== undefined) throw new Error(ended.message);
  return { scenario, seed, scenarios, lines: valuesIn(run) };
}

/** Who does something; a lane that only hears tells nothing. */
function doersIn({ events }: LanesData): string[] {
  const doers = events.filter(({ kind }) => kind !== 'watch');
  return [...new Set(doers.map(({ actor }) => actor))];
}

/** Paused one entry before the first wrong step, with the reference's run
 *  beside it. Throws a SubmissionError if the program does not load. */
export async function replayed(
  { exercise, reference }: PageExercise, program: Program, point: ReplayPoint,
  ground: Ground,
): Promise<PlayerData> {
  const { run, cluster } = await trialOf(exercise, program, point, ground);
  const other = await playTrial(exercise, specOf(exercise, point), {
    slot: reference, hop: ground.hop,
  });
  const { slot } = exercise.spec;
  const bare: LanesOptions = {
    title: `Your run of ${point.scenario}`, seed: point.seed, yours: slot,
    to: run.endedAt,
  };
  const actors = [slot, ...doersIn(lanesOf(run.entries, bare))];
  const whole = { ...bare, actors };
  const all = lanesOf(run.entries, whole);
  const { wrongIndex, wrongAt } = point;
  const named = all.events.findIndex(({ index }) => index === wrongIndex);
  const before = Math.max(0, named >= 0 ? named - 1
    : all.events.findLastIndex(({ arrives }) => arrives < wrongAt));
  const from = all.events[Math.max(0, before - AROUND.before)]?.t;
  const to = all.events[before + AROUND.after]?.arrives;
  const data = all.events.length <= EVENTS_MAX ? all : lanesOf(run.entries, {
    ...whole,
    ...(from === undefined ? {} : { from }),
    ...(to === undefined ? {} : { to }),
  });
  const first = all.events[before];
  const right = lanesOf(other.run.entries, {
    ...bare, actors, from: data.from, to: data.to,
  });
  const isThere = data.events.some(({ index }) => index === wrongIndex);
  return {
    ...data,
    // A run begins after the boot, in which the nodes came.
    figure: figureOf([...cluster.entries()], {
      events: data.events, actors, yours: slot,
    }),
    beside: figureOf([...other.cluster.entries()], {
      events: right.events, actors,
    }),
    ...(first ? { pauseAt: first.index } : {}),
    ...(isThere && wrongIndex !== undefined
      ? { firstWrong: wrongIndex } : { wrongAt, wrongOn: slot }),
    moments: [Math.min(wrongAt, data.to)],
  };
}
