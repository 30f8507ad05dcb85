// Plays trials of one text and tells what is wrong in the first that goes
// wrong: all that matters of a mutant.

import { PUBLIC_KEY } from '@clusterwright/grader';
import type { Exercise } from '@clusterwright/grader';
import type { Finding } from '../../grader/judge/finding.ts';
import type { TrialHost } from '../../grader/judge/trial-host.ts';
import { Trials } from '../../grader/judge/trials.ts';
import { faultIn } from './fault.ts';
import type { Fault } from './fault.ts';

export interface Played {
  /** By default only the seeds that are written down. */
  readonly seeds?: 'public' | 'all';
  /** Whether something has to happen in some scenario that proves the text
   *  right, as a verdict demands. */
  readonly needsWitness?: boolean;
}

/** Who plays the trials of one text. */
export class TextPlayer {
  readonly #hosts: readonly TrialHost[];

  constructor(hosts: readonly TrialHost[]) {
    this.#hosts = hosts;
  }

  /** In the order of a verdict; undefined: nothing is wrong. The exercises are
   *  that of the text and stages before it, with any scenarios.
   *  SubmissionError: the text does not load. */
  async firstFault(
    exercises: readonly Exercise[],
    { seeds = 'public', needsWitness = false }: Played = {},
  ): Promise<Fault | undefined> {
    const trials = new Trials(exercises, PUBLIC_KEY, {
      seeds, stopAtFirst: true,
    });
    await this.#hosts[0]!.loaded();
    // Evidence costs two more runs, and nobody would read it.
    const shown = exercises.flatMap(({ checks }) => [...checks.keys()]);
    for (const host of this.#hosts) {
      trials.join({
        atOnce: host.atOnce,
        loaded: () => host.loaded(),
        play: (job) => host.play({ ...job, shown }),
        trace: (job) => host.trace(job),
        close: () => host.close(),
      });
    }
    await trials.play();
    for (const exercise of exercises) {
      const findings = trials.findings(exercise);
      const fault = findings.map((each) => faultIn(exercise, each))
        .find((each) => each !== undefined)
        ?? (needsWitness ? unwitnessed(exercise, findings) : undefined);
      if (fault !== undefined) return fault;
    }
    return undefined;
  }

  async close(): Promise<void> {
    await Promise.all(this.#hosts.map((host) => host.close()));
  }
}

function unwitnessed(
  { spec: { witness } }: Exercise, findings: readonly Finding[],
): Fault | undefined {
  const isWitnessed = findings.some(({ outcomes }) => {
    const outcome = outcomes.get(witness);
    return outcome?.holds === true && outcome.isWitness;
  });
  const [first] = findings;
  if (isWitnessed || first === undefined) return undefined;
  const { scenario, seed } = first.spec;
  const message = 'it holds only because nothing happens';
  return { id: witness, message, scenario, seed };
}
