// Explains the decisions of a run's scheduler by the configuration that it had.
// Only here does this meet the reader of configurations.

import {
  explainDecisions as explainAll, explainPod as explainOne,
} from '../control-plane/scheduler/recall/explain-pod.ts';
import type {
  PodExplanation, WhichAttempt,
} from '../control-plane/scheduler/recall/explain-pod.ts';
import { schedulerOptions }
  from '../control-plane/scheduler/config/configured-scheduler.ts';
import { documentsIn } from '../kubectl/index.ts';
import type { Key } from '../machinery/api/meta.ts';
import type { JournalEntry } from '../machinery/contract/journal.ts';

export { annotationsOf as schedulingAnnotations }
  from '../control-plane/scheduler/recall/annotations.ts';

export interface ExplainOptions {
  /** Attempt that is explained; by default the last one. */
  readonly attempt?: WhichAttempt;
  /** Text of the scheduler's configuration, if the cluster was given one:
   *  `cluster.flags['kube-scheduler']?.config`. */
  readonly config?: string | undefined;
}

/** Explains what a scheduler did with a Pod. `entries` are a run's journal from
 *  its beginning: `cluster.entries()`. */
export function explainPod(
  entries: Iterable<JournalEntry>,
  pod: Key,
  { attempt = 'last', config }: ExplainOptions = {},
): PodExplanation {
  const options = schedulerOptions(documentsIn, config);
  return explainOne(entries, pod, attempt, options);
}

/** Explains all decisions of which entries at these places of the journal tell,
 *  be it in the Pod or in an Event. */
export function explainDecisions(
  entries: Iterable<JournalEntry>,
  places: readonly number[],
  { config }: Pick<ExplainOptions, 'config'> = {},
): ReadonlyMap<number, PodExplanation> {
  return explainAll(entries, places, schedulerOptions(documentsIn, config));
}
