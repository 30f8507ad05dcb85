// Plans a submission's trials and their order. The verdict is the same whether
// one engine runs them or several do in parallel. Each scenario runs once
// first, shortest first, because that finds most bugs. The other seeds and
// orderings follow, and then the earlier stages, which the learner already
// passed with all seeds.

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

/** A trial and its position in the plan. */
export interface Play {
  readonly exercise: Exercise;
  readonly spec: TrialSpec;
  /** The sort key. Trials with lower ranks run first. */
  readonly rank: number;
  /** Whether this is the first trial of its scenario. */
  readonly isFirst: boolean;
  /** The rank after which this trial's alternative orderings run, if any. */
  readonly orderingsAfter?: number;
}

/** The gap between ranks, larger than any scenario's number of orderings. */
const PLACE = 10_000;
/** The rank offset between stages, larger than any rank within one exercise. */
const STAGE = 100_000 * PLACE;

/** Returns the trials known up front: all those of the submitted exercise, then
 *  one per scenario of each earlier stage, except scenarios marked `own`. */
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

/** Returns the extra trials that rerun a scenario's first seed with other
 *  message orderings. The first run supplies the number of choices. */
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
