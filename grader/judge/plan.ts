// Which trials a submission has, and in which order. One engine would play
// them so, one after the other; several take what comes next, and the verdict
// is the same. First comes each scenario once, the shortest first, because
// most of what is wrong shows there; then the other seeds and orderings; and
// last the stages before, which this learner has passed with all seeds.

import type { Exercise } from '../exercise/exercise.ts';
import type { Finding } from './finding.ts';
import { deviations } from './orderings.ts';
import { parseDuration } from '../scenario/duration.ts';
import { seedsOf, writtenSeeds } from '../exercise/seeds.ts';
import type { TrialSpec } from './trial.ts';

export interface PlanOptions {
  /** 'public': only the seeds that are written down. Default 'all'. */
  readonly seeds?: 'public' | 'all';
  /** Only this scenario, seed and ordering, to look at one failure. */
  readonly only?: {
    readonly scenario?: string;
    readonly seed?: string;
    readonly ordering?: readonly number[];
  };
}

/** A trial with its place in the order. */
export interface Play {
  readonly exercise: Exercise;
  readonly spec: TrialSpec;
  /** Grows in the order of playing. */
  readonly rank: number;
  /** Whether it is the first of its scenario. */
  readonly isFirst: boolean;
  /** The rank behind which its other orderings come, if it leads to any. */
  readonly orderingsAfter?: number;
}

/** More orderings than a scenario can ask for. */
const PLACE = 10_000;
/** More ranks than an exercise can have. */
const STAGE = 100_000 * PLACE;

/** The trials that are known from the beginning: those of the submission's
 *  exercise, then of each stage before it every scenario once, but for those
 *  that are that stage's own. */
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

/** The first seed of each scenario, the shortest scenario first. Made-up worlds
 *  come last: what the exercise itself asks for is told in plainer words. */
function firstsOf(specs: readonly TrialSpec[]): TrialSpec[] {
  const runs = (spec: TrialSpec): number => parseDuration(spec.scenario.run)!;
  const isMade = ({ scenario: { outcome } }: TrialSpec): number =>
    Number(outcome !== undefined);
  return specs
    .filter(({ scenario }, i) =>
      specs.findIndex((each) => each.scenario === scenario) === i)
    .toSorted((a, b) => isMade(a) - isMade(b) || runs(a) - runs(b));
}

/** The orderings that a scenario asks for with its first seed, once it is clear
 *  how many messages there were to choose from. */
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

/** In declared order. */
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
