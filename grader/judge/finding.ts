// What is kept of a trial once its checks were asked. A verdict takes dozens
// of runs, and the journals of all of them would fill a page's memory. It is
// plain data: the engine that played the trial may be another thread's.

import type { Millis } from '@clusterwright/engine';
import { checkSpecs } from '../checks/check-specs.ts';
import type { Failure, Outcome } from '../kit/check.ts';
import { isOn, SAME_OUTCOME } from '../exercise/exercise.ts';
import type { Exercise } from '../exercise/exercise.ts';
import type { FoundLens, LineLocations } from '../debug/locate-line.ts';
import { mistakesIn, thrownIn } from './runtime-errors.ts';
import type { Trial } from './trial.ts';
import type { PairedStep, Step, Thrown, Verdict } from '../verdict/verdict.ts';

type Kept = Pick<Trial, 'spec' | 'digest' | 'counts' | 'ended'>;

/** Where a failure shows: the learner's run beside our own solution's. */
export interface Evidence {
  readonly firstWrongStep?: Step;
  readonly paired: readonly PairedStep[];
  /** Known only after the trial was played once more. */
  readonly lens?: FoundLens;
  /** One entry before the first wrong step. */
  readonly pauseAt: Millis;
}

export type FoundOutcome =
  | { readonly holds: true; readonly isWitness: boolean }
  | {
    readonly holds: false;
    /** Without its journal entries. */
    readonly failure: Failure;
    /** Only of the first trial in which the check fails. */
    readonly evidence?: Evidence;
  };

/** What the kernel had to say about the component. */
export interface Trouble {
  /** In microseconds, as the journal counts. */
  readonly at: number;
  readonly text: string;
}

export interface Finding extends Kept {
  /** By check, of those that are on in its scenario. */
  readonly outcomes: ReadonlyMap<string, FoundOutcome>;
  readonly trouble: readonly Trouble[];
  readonly thrown?: Thrown;
  readonly logs: Verdict['logs'];
  readonly requests: number;
  readonly turns: number;
}

export interface MoreRuns {
  /** Is asked for each check that fails, and says nothing about one whose
   *  failure was shown before. */
  readonly evidenceOf: (
    check: string, failure: Failure,
  ) => Promise<Evidence | undefined>;
  /** Whether users have the same cluster as with the solution. */
  readonly sameOutcome: () => Promise<Outcome>;
}

/** Asks each check that is on, and keeps what a verdict needs of the trial. */
export async function findingOf(
  { spec, checks }: Exercise,
  { run, cluster: { kernel }, digest, counts, ended, ...trial }: Trial,
  { evidenceOf, sameOutcome }: MoreRuns,
): Promise<Finding> {
  const { slot } = spec;
  const outcomes = new Map<string, FoundOutcome>();
  for (const check of checkSpecs(spec)) {
    if (!isOn(check, run.scenario)) continue;
    const outcome = check.id === SAME_OUTCOME
      ? await sameOutcome() : checks.get(check.id)!.run(run);
    if (outcome.holds) {
      outcomes.set(check.id, outcome);
      continue;
    }
    const evidence = await evidenceOf(check.id, outcome.failure);
    const failure = { ...outcome.failure };
    Reflect.deleteProperty(failure, 'entries');
    outcomes.set(check.id, {
      holds: false, failure,
      ...evidence === undefined ? {} : { evidence },
    });
  }
  const says = run.of('says').filter(({ actor }) => actor === slot);
  const thrown = thrownIn(says);
  return {
    spec: trial.spec, digest, counts,
    ...ended === undefined ? {} : { ended },
    outcomes,
    trouble: [
      ...says.filter(({ trouble }) => trouble !== undefined),
      ...mistakesIn(says),
    ].map(({ at, text }) => ({ at, text })),
    ...thrown === undefined ? {} : { thrown },
    logs: logsOf(says),
    requests: kernel.instances.get(slot)?.callsMade ?? 0,
    turns: kernel.budget.turns,
  };
}

/** Questions whose answers make these checks fail, and those beside which
 *  they are held. */
export function askedIn(
  { outcomes }: Finding, checks: readonly string[],
): number[] {
  return checks.flatMap((check) => {
    const outcome = outcomes.get(check);
    if (outcome?.holds !== false) return [];
    const { asked, like } = outcome.failure;
    return [asked, like].filter((each) => each !== undefined);
  });
}

/** With the lines that led to its failures. */
export function withLenses(finding: Finding, lenses: LineLocations): Finding {
  const outcomes = new Map(finding.outcomes);
  for (const [check, lens] of lenses) {
    const outcome = outcomes.get(check);
    if (outcome?.holds !== false || outcome.evidence === undefined) continue;
    const evidence = { ...outcome.evidence, lens };
    outcomes.set(check, { ...outcome, evidence });
  }
  return { ...finding, outcomes };
}

/** The checks that do not hold. */
export function failedIn({ outcomes }: Pick<Finding, 'outcomes'>): string[] {
  return [...outcomes].filter(([, { holds }]) => !holds).map(([id]) => id);
}

const LOG_LINES_MAX = 100;

function logsOf(says: readonly Trouble[]): Verdict['logs'] {
  const lines = says.slice(0, LOG_LINES_MAX).map(({ at, text }) =>
    `${(at / 1e6).toFixed(3)} ${text.slice(0, 400)}`);
  return says.length <= LOG_LINES_MAX
    ? { lines } : { lines, cutAt: LOG_LINES_MAX };
}
