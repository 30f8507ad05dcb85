// Explains a scheduler's attempts from a run's journal: what each filter and
// each score said of every node, what came of it, and who had to leave.
// Upstream: none; kube-scheduler-simulator notes the same while it runs.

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
import { explain } from '../why.ts';
import type { NodeVerdict } from '../why.ts';
import type { Attempt } from './attempts.ts';
import { momentsIn } from './moments.ts';
import type { Moment } from './moments.ts';
import { Recollection } from './recollection.ts';

/** Tells how a scheduler decided about a Pod, once. */
export interface Explanation {
  readonly pod: Key;
  /** Virtual time of the attempt. */
  readonly at: Millis;
  /** Place in the journal of the write that tells the outcome. */
  readonly index: number;
  /** Number of the attempt, from 1 on, and of all for this Pod. */
  readonly attempt: number;
  readonly attempts: number;
  /** Nodes by name, with the verdict of each filter and each score. */
  readonly nodes: readonly NodeVerdict[];
  /** Node that was chosen; absent: none would do. */
  readonly nodeName?: string;
  /** Sentence of the scheduler; empty if it chose a node. */
  readonly message: string;
  /** Says why the choice could not be written down, so that the Pod had to be
   *  tried again. */
  readonly failure?: string;
  /** Pods that were evicted for this one, and the node that they left. */
  readonly victims: readonly Key[];
  readonly nominatedNodeName?: string;
  /** Says that the run's scheduler decided by rules other than those that are
   *  shown here: a learner's, or another configuration's. */
  readonly hasOtherRules: boolean;
}

/** Things that were known when an attempt was made, for further questions. */
export interface Situation {
  readonly explanation: Explanation;
  readonly profile: Profile;
  readonly pod: PodInfo;
  readonly recollection: Recollection;
}

export interface RecallOptions {
  /** Profiles by which the run's scheduler decided, as far as is known. */
  readonly scheduler: SchedulerOptions;
  /** Chooses among all attempts of the run; each that is left out saves work.
   *  By default all are wanted. */
  readonly wanted?: (all: readonly Attempt[]) => readonly Attempt[];
}

/** Goes through a journal that has its beginning. A situation holds until the
 *  next one is asked for. */
export function* situationsIn(
  entries: Iterable<JournalEntry>,
  { scheduler, wanted = (all) => all }: RecallOptions,
): Generator<Situation> {
  const journal = [...entries];
  const moments = momentsIn(journal);
  const all = moments.flatMap((moment) =>
    (moment.kind === 'tried' ? moment.attempt : []));
  const left = new Set(wanted(all));
  const lives = new Lives(journal);
  const evictions = journal.filter(isEviction);
  let recollection = new Recollection(scheduler);
  for (const moment of moments) {
    if (left.size === 0) return;
    if (moment.kind === 'ended') recollection = new Recollection(scheduler);
    if (moment.kind === 'tried' && left.delete(moment.attempt)) {
      const { attempt } = moment;
      const pod = recollection.pod(attempt.pod);
      const profile = pod && recollection.profileOf(pod.pod);
      if (profile !== undefined) {
        const known = { profile, pod: pod!, recollection };
        const told = explanationOf(attempt, known, evictions);
        const own = all.filter((each) => each.pod === attempt.pod
          && lives.uidAt(each) === pod!.uid);
        // Leaves out what an Event tells too late to say how things were.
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

/** Takes the first failure after an attempt for its own, if no other attempt
 *  lies between them. */
function failureOf(
  { pod, at }: Attempt,
  moments: readonly Moment[],
): Pick<Explanation, 'failure'> {
  const next = moments.find((moment) => moment.at > at
    && (moment.kind === 'tried' ? moment.attempt.pod === pod
      : moment.kind === 'undone' && moment.pod === pod
        && moment.said !== undefined));
  return next?.kind === 'undone' ? { failure: next.said! } : {};
}

function explanationOf(
  attempt: Attempt,
  { profile, pod, recollection }: Omit<Situation, 'explanation'>,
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

/** Allows any of the nodes that are equally good, and in a large cluster any
 *  that may have been among those looked at. */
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

/** Knows which Pod had a name when: it may have been given away since. */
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

/** Tells whether an entry is the Event of a Pod that had to leave for
 *  another. */
function isEviction(entry: JournalEntry): entry is EntryOf<'stored'> {
  return entry.kind === 'stored' && entry.resource.startsWith('events')
    && (entry.after as v1.Event | undefined)?.reason === 'Preempted';
}

/** Finds the Pods that had to leave for this one: those that follow a
 *  nomination, or all that made room for a Pod that has its node. */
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
