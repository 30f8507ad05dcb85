// Plans the trials for a submission. A trial is one run of a scenario with a
// given seed and message ordering. The verdict is the same whether the trials
// run one by one or in parallel.
//
// Each scenario first runs once, shortest first, because that finds most bugs.
// The other seeds and orderings follow. The exercise's earlier stages come
// last, since the learner already passed them with all seeds.

import type { Exercise } from '../exercise/exercise.ts';
import type { Finding } from './finding.ts';
import { deviations } from './orderings.ts';
import { parseDuration } from '../scenario/duration.ts';
import { seedsOf, writtenSeeds } from '../exercise/seeds.ts';
import type { TrialSpec } from './trial.ts';

export interface PlanOptions {
  /** 'public' skips the hidden seeds. Defaults to 'all'. */
  readonly seeds?: 'public' | 'all';
  /** Runs only this scenario, seed and ordering, to reproduce one failure. */
  readonly only?: {
    readonly scenario?: string;
    readonly seed?: string;
    readonly ordering?: readonly number[];
  };
}

/** A trial (one run of a scenario) and its position in the run order. */
export interface Play {
  readonly exercise: Exercise;
  readonly spec: TrialSpec;
  /** The sort key. Trials with lower ranks run first. */
  readonly rank: number;
  /** Whether this is the first run of its scenario. */
  readonly isFirst: boolean;
  /** If the scenario is also run with other message orderings, the rank after
   *  which those runs are sorted. */
  readonly orderingsAfter?: number;
}

/** The gap between the sort keys (ranks) of consecutive trials. It leaves room
 *  to insert a scenario's reruns with other message orderings. */
const PLACE = 10_000;
/** The offset added to a trial's sort key (rank) for each earlier stage of the
 *  exercise. It is larger than any rank within one stage. */
const STAGE = 100_000 * PLACE;

/** Returns the runs that are known up front: every run of the submitted
 *  exercise, then one run per scenario of each earlier stage. Scenarios marked
 *  `own` are not repeated for later stages. */
export function playsOf(
  exercises: readonly Exercise[], key: string, options: PlanOptions,
): Play[] {
  return exercises.flatMap((exercise, stage) => {
    const specs = specsOf(exercise, key, options)
      .filter(({ scenario }) => stage === 0 || scenario.own !== true);
    const firsts = firstsOf(specs);
    const placeOf = (spec: TrialSpec): number =>
      (firsts.length + specs.indexOf(spec)) * PLACE;
    const others = stage > 0 ? []
      : specs.filter((spec) => !firsts.includes(spec));
    return [
      ...firsts.map((spec, i) => ({
        exercise, spec, rank: stage * STAGE + i * PLACE, isFirst: true,
        ...stage > 0 ? {} : { orderingsAfter: placeOf(spec) },
      })),
      ...others.map((spec) => ({
        exercise, spec, rank: placeOf(spec), isFirst: false,
      })),
    ];
  });
}

/** Returns each scenario's first trial, shortest first. Generated scenarios
 *  come last because the handwritten ones give clearer failure messages. */
function firstsOf(specs: readonly TrialSpec[]): TrialSpec[] {
  const runs = (spec: TrialSpec): number => parseDuration(spec.scenario.run)!;
  const isMade = ({ scenario: { outcome } }: TrialSpec): number =>
    Number(outcome !== undefined);
  return specs
    .filter(({ scenario }, i) =>
      specs.findIndex((each) => each.scenario === scenario) === i)
    .toSorted((a, b) => isMade(a) - isMade(b) || runs(a) - runs(b));
}

/** Returns the extra runs that repeat a scenario's first seed with other
 *  message orderings. `counts` comes from the first run, and gives the number
 *  of choices that can be varied. */
export function otherOrderings(
  { exercise, spec, orderingsAfter }: Play, { counts }: Finding,
): Play[] {
  const { orders = 1 } = spec.scenario;
  if (orderingsAfter === undefined) return [];
  return [...deviations(counts, orders - 1)].map((ordering, i) => ({
    exercise, spec: { ...spec, ordering }, rank: orderingsAfter + 1 + i,
    isFirst: false,
  }));
}

/** Returns one trial per scenario and seed, in declaration order. */
function specsOf(
  { spec: { slug, scenarios } }: Exercise,
  key: string,
  { only, seeds = 'all' }: PlanOptions,
): TrialSpec[] {
  return scenarios.flatMap((scenario) => {
    if (only?.scenario !== undefined && only.scenario !== scenario.name) {
      return [];
    }
    const written = seeds === 'all'
      ? scenario.seeds : writtenSeeds(scenario.seeds);
    const all = only?.seed === undefined
      ? seedsOf(written, key, slug) : [only.seed];
    const ordering = only?.ordering ?? [];
    return all.map((seed) => ({ scenario, seed, ordering }));
  });
}
