// Reconstructs scheduling attempts from the journal (the simulation's event
// log): each plugin's result for every node, the outcome, and the preemption
// victims.
// Upstream: no equivalent. kube-scheduler-simulator records the same data while
// the scheduler runs.

import { MICROS_PER_MS } from '../../../kernel/time.ts';
import type { Micros } from '../../../kernel/time.ts';
import type { Key, Millis } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { EntryOf, JournalEntry }
  from '../../../machinery/contract/journal.ts';
import type { Decision } from '../cycle.ts';
import type { Profile } from '../framework.ts';
import type { PodInfo } from '../pod-info.ts';
import type { SchedulerOptions } from '../scheduler.ts';
import { explain } from '../plugin-results.ts';
import type { NodeVerdict } from '../plugin-results.ts';
import type { Attempt } from './attempts.ts';
import { momentsIn } from './scheduler-history.ts';
import type { HistoryEvent } from './scheduler-history.ts';
import { SchedulerReplay } from './scheduler-replay.ts';

/** The details of one scheduling attempt for one Pod. */
export interface Explanation {
  readonly pod: Key;
  /** The simulated time of the scheduling attempt. */
  readonly at: Millis;
  /** The position, in the simulation's event log, of the write that records the
   *  outcome. */
  readonly index: number;
  /** The number of this attempt, starting at 1. `attempts` is the Pod's
   *  total. */
  readonly attempt: number;
  readonly attempts: number;
  /** The nodes, sorted by name, with the result of each filter and score
   *  plugin. */
  readonly nodes: readonly NodeVerdict[];
  /** The chosen node. Absent if no node was feasible. */
  readonly nodeName?: string;
  /** The scheduler's failure message, or '' if it chose a node. */
  readonly message: string;
  /** The error, if binding failed and the Pod had to be retried. */
  readonly failure?: string;
  /** The Pods that were preempted for this one. `nominatedNodeName` is their
   *  node. */
  readonly victims: readonly Key[];
  readonly nominatedNodeName?: string;
  /** True if the scheduler that actually ran used different rules than this
   *  explanation assumes. For example, it may have run a learner's code or
   *  another configuration. */
  readonly hasOtherRules: boolean;
}

/** An explanation together with the scheduler's state at that attempt, for
 *  further analysis. */
export interface AttemptState {
  readonly explanation: Explanation;
  readonly profile: Profile;
  readonly pod: PodInfo;
  readonly recollection: SchedulerReplay;
}

export interface RecallOptions {
  /** The options of the scheduler that ran in the simulation, as far as they
   *  are known. */
  readonly scheduler: SchedulerOptions;
  /** Selects the attempts to explain. The default is all of them, and selecting
   *  fewer is faster. */
  readonly wanted?: (all: readonly Attempt[]) => readonly Attempt[];
}

/** Replays the simulation's event log from the beginning, and yields the
 *  scheduler's state at each selected attempt. A yielded state is valid only
 *  until the next one is requested. */
export function* situationsIn(
  entries: Iterable<JournalEntry>,
  { scheduler, wanted = (all) => all }: RecallOptions,
): Generator<AttemptState> {
  const journal = [...entries];
  const moments = momentsIn(journal);
  const all = moments.flatMap((moment) =>
    (moment.kind === 'tried' ? moment.attempt : []));
  const left = new Set(wanted(all));
  const lives = new Lives(journal);
  const evictions = journal.filter(isEviction);
  let recollection = new SchedulerReplay(scheduler);
  for (const moment of moments) {
    if (left.size === 0) return;
    if (moment.kind === 'ended') recollection = new SchedulerReplay(scheduler);
    if (moment.kind === 'tried' && left.delete(moment.attempt)) {
      const { attempt } = moment;
      const pod = recollection.pod(attempt.pod);
      const profile = pod && recollection.profileOf(pod.pod);
      if (profile !== undefined) {
        const known = { profile, pod: pod!, recollection };
        const told = explanationOf(attempt, known, evictions);
        const own = all.filter((each) => each.pod === attempt.pod
          && lives.uidAt(each) === pod!.uid);
        // Skip an attempt that only an Event records if the replay disagrees
        // with it. The Event was then written too late to reconstruct the
        // scheduler's state.
        if (!attempt.isRepeated || !told.hasOtherRules) {
          yield { ...known, explanation: {
            ...told, attempt: own.indexOf(attempt) + 1, attempts: own.length,
            ...failureOf(attempt, moments),
          } };
        }
      }
    }
    recollection.live(moment);
  }
}

/** Returns the first failure after an attempt, unless the Pod had another
 *  attempt in between. */
function failureOf(
  { pod, at }: Attempt,
  moments: readonly HistoryEvent[],
): Pick<Explanation, 'failure'> {
  const next = moments.find((moment) => moment.at > at
    && (moment.kind === 'tried' ? moment.attempt.pod === pod
      : moment.kind === 'undone' && moment.pod === pod
        && moment.said !== undefined));
  return next?.kind === 'undone' ? { failure: next.said! } : {};
}

function explanationOf(
  attempt: Attempt,
  { profile, pod, recollection }: Omit<AttemptState, 'explanation'>,
  evictions: readonly EntryOf<'stored'>[],
): Omit<Explanation, 'attempt' | 'attempts'> {
  const { at, index, nodeName, message = '', nominatedNodeName } = attempt;
  const decision = recollection.decide(profile, pod);
  const nodes = explain(profile, pod, recollection.cache)
    .toSorted((a, b) => (a.nodeName < b.nodeName ? -1 : 1));
  return {
    pod: pod.key, at: at / MICROS_PER_MS, index, nodes, message,
    ...(nodeName === undefined ? {} : { nodeName }),
    victims: nodeName !== undefined || typeof nominatedNodeName === 'string'
      ? victimsOf(pod, attempt, evictions) : [],
    ...(typeof nominatedNodeName === 'string' ? { nominatedNodeName } : {}),
    hasOtherRules: !agrees(attempt, decision, nodes),
  };
}

/** Whether the recorded outcome matches the replayed decision. Any node with
 *  the top score counts as a match. In a large cluster, where the scheduler
 *  examines only a sample of the nodes, any feasible node does. */
function agrees(
  { nodeName, message }: Attempt,
  decision: Decision,
  nodes: readonly NodeVerdict[],
): boolean {
  if (nodeName === undefined) {
    return decision.nodeName === undefined && decision.message === message;
  }
  const chosen = nodes.find((each) => each.nodeName === nodeName);
  if (chosen?.isFeasible !== true || decision.nodeName === undefined) {
    return false;
  }
  const { feasible } = decision;
  const isSample = feasible.length < nodes
    .filter(({ isFeasible }) => isFeasible).length;
  return isSample || nodes.every(({ total }) => total <= chosen.total);
}

interface Birth {
  readonly at: Micros;
  readonly uid: string;
}

/** Maps a Pod key and a time to a UID, because Pod names can be reused. */
class Lives {
  readonly #byKey = new Map<Key, Birth[]>();

  constructor(journal: readonly JournalEntry[]) {
    for (const entry of journal) {
      if (entry.kind !== 'stored' || entry.resource !== 'pods') continue;
      const { key, at, before, after } = entry;
      if (before !== undefined || after === undefined) continue;
      const births = this.#byKey.get(key);
      const birth = { at, uid: after.metadata.uid };
      if (births === undefined) this.#byKey.set(key, [birth]);
      else births.push(birth);
    }
  }

  uidAt({ pod, at }: Attempt): string | undefined {
    return this.#byKey.get(pod)?.findLast((birth) => birth.at <= at)?.uid;
  }
}

/** Whether an entry of the simulation's event log is the write of a Kubernetes
 *  Event with the reason Preempted. */
function isEviction(entry: JournalEntry): entry is EntryOf<'stored'> {
  return entry.kind === 'stored' && entry.resource.startsWith('events')
    && (entry.after as v1.Event | undefined)?.reason === 'Preempted';
}

/** Returns the Pods that were preempted for this Pod. If the attempt chose a
 *  node, these are the Pods preempted before the attempt. Otherwise, they are
 *  the Pods preempted after it. */
function victimsOf(
  { uid }: PodInfo,
  { at, nodeName }: Attempt,
  evictions: readonly EntryOf<'stored'>[],
): readonly Key[] {
  return evictions.flatMap((entry) => {
    if (nodeName === undefined ? entry.at < at : entry.at > at) return [];
    const { related, involvedObject } = entry.after as v1.Event;
    return related?.uid === uid
      ? [`${involvedObject.namespace}/${involvedObject.name}`] : [];
  });
}
