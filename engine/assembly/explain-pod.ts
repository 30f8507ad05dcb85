// Explains a scheduler's decisions, given the simulation's event log and the
// configuration that the scheduler ran with. This file supplies the YAML
// parser, which the scheduler is not allowed to import.

import {
  explainDecisions as explainAll, explainPod as explainOne,
} from '../control-plane/scheduler/explain/explain-pod.ts';
import type {
  PodExplanation, WhichAttempt,
} from '../control-plane/scheduler/explain/explain-pod.ts';
import { schedulerOptions }
  from '../control-plane/scheduler/config/configured-scheduler.ts';
import { documentsIn } from '../kubectl/index.ts';
import type { Key } from '../machinery/api/meta.ts';
import type { JournalEntry } from '../machinery/contract/journal.ts';

export { annotationsOf as schedulingAnnotations }
  from '../control-plane/scheduler/explain/simulator-annotations.ts';

export interface ExplainOptions {
  /** The scheduling attempt to explain. Defaults to the last one. */
  readonly attempt?: WhichAttempt;
  /** The text of the scheduler's configuration, if the cluster has one:
   *  `cluster.flags['kube-scheduler']?.config`. */
  readonly config?: string | undefined;
}

/** Explains how the scheduler handled a Pod. `entries` must be the simulation's
 *  whole event log, as returned by `cluster.entries()`. */
export function explainPod(
  entries: Iterable<JournalEntry>,
  pod: Key,
  { attempt = 'last', config }: ExplainOptions = {},
): PodExplanation {
  const options = schedulerOptions(documentsIn, config);
  return explainOne(entries, pod, attempt, options);
}

/** Explains several scheduling decisions. `places` holds indexes into
 *  `entries`, the simulation's event log. Each index points to the Pod or Event
 *  write that reports a decision. */
export function explainDecisions(
  entries: Iterable<JournalEntry>,
  places: readonly number[],
  { config }: Pick<ExplainOptions, 'config'> = {},
): ReadonlyMap<number, PodExplanation> {
  return explainAll(entries, places, schedulerOptions(documentsIn, config));
}
