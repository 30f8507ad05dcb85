// Answers "why this node?" and "why is it Pending?" for any Pod of a run, from
// the run's journal.
// Upstream: kube-scheduler-simulator answers the first in annotations, and
// kubectl describe the second with the scheduler's own message.

import { MICROS_PER_MS } from '../../../kernel/time.ts';
import { defined } from '../../../machinery/api/defined.ts';
import type { Key, Millis } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { JournalEntry } from '../../../machinery/contract/journal.ts';
import type { SchedulerOptions } from '../scheduler.ts';
import type { NodeVerdict } from '../why.ts';
import { SCHEDULER } from './attempts.ts';
import { withOneScheduler } from './one-scheduler.ts';
import type { Attempt } from './attempts.ts';
import { situationsIn } from './explanations.ts';
import type { Situation } from './explanations.ts';
import { roomOf, whyNot } from './node-words.ts';
import { Recollection } from './recollection.ts';
import { sentencesOf } from './sentences.ts';
import { whyUntried } from './untried.ts';
import { waysFor } from './ways.ts';
import type { Way } from './ways.ts';

/** Chooses one of the scheduler's attempts: 'bound' is the one that gave the
 *  Pod its node, and `before` takes the last one whose outcome stands in the
 *  journal before this entry. `until` does the same with a time. */
export type WhichAttempt = 'first' | 'last' | 'bound'
  | { readonly before: number } | { readonly until: Millis };

/** Node as it was when the scheduler looked at it. */
export interface ExplainedNode extends NodeVerdict {
  /** '2 of 4 CPU free' */
  readonly room: string;
  /** Says in plain words why the node may not take the Pod; absent: it may, or
   *  nobody looked. */
  readonly whyNot?: string;
}

export interface PodExplanation {
  readonly pod: Key;
  /** Number of attempts that left a trace. 0: the scheduler has never decided
   *  about the Pod, and `why` says the reason. */
  readonly attempts: number;
  /** Number of the one that is explained, from 1 on. */
  readonly attempt: number;
  /** Virtual time of the attempt. */
  readonly at?: Millis;
  /** Place in the journal of the write that tells its outcome. */
  readonly index?: number;
  /** Nodes by name, with the verdict of each filter and each score. */
  readonly nodes: readonly ExplainedNode[];
  /** Node that was chosen; absent: none would do. */
  readonly nodeName?: string;
  /** Sentence of the scheduler about a Pod without a node. */
  readonly message: string;
  /** Says why the choice could not be written down. The scheduler tries such a
   *  Pod again. */
  readonly failure?: string;
  /** Node on which others make room for it. */
  readonly nominatedNodeName?: string;
  /** Pods that were evicted for it. */
  readonly victims: readonly Key[];
  /** Answer in plain sentences. */
  readonly why: readonly string[];
  /** Smallest changes after which the Pod would have had a node. */
  readonly ways: readonly Way[];
  /** Says that the run's scheduler decided by rules other than those shown: a
   *  learner's, or those of another configuration. */
  readonly hasOtherRules: boolean;
}

/** Explains what a scheduler did with a Pod. `entries` are a run's journal from
 *  its beginning: `cluster.entries()`. */
export function explainPod(
  entries: Iterable<JournalEntry>,
  pod: Key,
  attempt: WhichAttempt,
  scheduler: SchedulerOptions,
): PodExplanation {
  const journal = withOneScheduler(entries);
  const key = pod.includes('/') ? pod : `default/${pod}`;
  const wanted = (all: readonly Attempt[]): readonly Attempt[] =>
    chosenOf(all.filter((each) => each.pod === key), attempt);
  let last: PodExplanation | undefined;
  for (const situation of situationsIn(journal, { scheduler, wanted })) {
    const explanation = explained(situation);
    const end = evictionOf(journal, situation.pod.uid, attempt);
    last = end === undefined ? explanation
      : { ...explanation, why: [...explanation.why, end] };
  }
  if (last !== undefined) return last;
  const { schedulerNames } = new Recollection(scheduler);
  const known = journal.filter((entry) => isBefore(entry, attempt));
  return {
    pod: key, attempts: 0, attempt: 0, nodes: [], message: '', victims: [],
    why: [whyUntried(known, key, schedulerNames)], ways: [],
    hasOtherRules: false,
  };
}

/** Says for whom a Pod had to leave later; undefined: for nobody. */
function evictionOf(
  journal: readonly JournalEntry[],
  uid: string,
  which: WhichAttempt,
): string | undefined {
  for (const entry of journal) {
    if (entry.kind !== 'stored' || !entry.resource.startsWith('events')
      || !isBefore(entry, which)) continue;
    const { reason, related, involvedObject } = (entry.after ?? {}) as v1.Event;
    if (reason !== 'Preempted' || involvedObject.uid !== uid) continue;
    const seconds = (entry.at / MICROS_PER_MS / 1_000).toFixed(3);
    return `At ${seconds} s it had to leave for ${related?.name}, which is `
      + 'more important.';
  }
  return undefined;
}

/** Explains all decisions whose outcomes stand at these places of a journal, be
 *  it in the Pod or in the Event that tells of it. */
export function explainDecisions(
  entries: Iterable<JournalEntry>,
  places: readonly number[],
  scheduler: SchedulerOptions,
): ReadonlyMap<number, PodExplanation> {
  const journal = withOneScheduler(entries);
  const found = new Map<number, Attempt>();
  const wanted = (all: readonly Attempt[]): readonly Attempt[] => {
    for (const place of places) {
      const attempt = toldAt(journal[place], all);
      if (attempt !== undefined) found.set(place, attempt);
    }
    return [...found.values()];
  };
  const byIndex = new Map(Array.from(
    situationsIn(journal, { scheduler, wanted }),
    (situation) => [situation.explanation.index, explained(situation)],
  ));
  return new Map([...found].flatMap(([place, { index }]) => {
    const explanation = byIndex.get(index);
    return explanation === undefined ? [] : [[place, explanation]];
  }));
}

const OUTCOMES: ReadonlySet<string | undefined> =
  new Set(['Scheduled', 'FailedScheduling']);

/** Finds the attempt of which an entry tells. */
function toldAt(
  entry: JournalEntry | undefined,
  all: readonly Attempt[],
): Attempt | undefined {
  if (entry?.kind !== 'stored' || entry.by !== SCHEDULER) return undefined;
  if (entry.resource === 'pods') {
    return all.find(({ index }) => index === entry.index);
  }
  const { reason, involvedObject } = (entry.after ?? {}) as v1.Event;
  if (!OUTCOMES.has(reason)) return undefined;
  const key = `${involvedObject.namespace}/${involvedObject.name}`;
  return all.findLast(({ pod, at }) => pod === key && at <= entry.at);
}

/** Gives the attempt that was chosen. Before one of which an Event alone tells
 *  comes the last that stands in the Pod, in case the Event came too late. */
function chosenOf(
  own: readonly Attempt[],
  which: WhichAttempt,
): readonly Attempt[] {
  const chosen = which === 'first' ? own[0]
    : which === 'bound' ? own.findLast(({ nodeName, isLost }) =>
      nodeName !== undefined && isLost === undefined)
      : own.findLast((each) => isBefore(each, which));
  if (chosen === undefined) return [];
  if (!chosen.isRepeated) return [chosen];
  const before = own.findLast((each) =>
    !each.isRepeated && each.at < chosen.at);
  return before === undefined ? [chosen] : [before, chosen];
}

function isBefore(
  { at, index }: Pick<JournalEntry, 'at' | 'index'>,
  which: WhichAttempt,
): boolean {
  if (typeof which === 'string') return true;
  return 'before' in which ? index < which.before
    : at <= which.until * MICROS_PER_MS;
}

/** Adds the words, and what would help a Pod that has no node. */
export function explained(
  { explanation, profile, pod, recollection: { cache } }: Situation,
): PodExplanation {
  const infos = new Map(cache.nodes.map((node) => [node.name, node]));
  const nodes = explanation.nodes.map((verdict): ExplainedNode => {
    const node = infos.get(verdict.nodeName)!;
    return defined({
      ...verdict, room: roomOf(node),
      whyNot: whyNot(pod, node, verdict.filters),
    });
  });
  const isRefused = nodes.every(({ isFeasible }) => !isFeasible);
  return {
    ...explanation, nodes,
    why: sentencesOf({ ...explanation, nodes }, pod.pod),
    ways: isRefused ? waysFor(profile, pod, cache) : [],
  };
}
