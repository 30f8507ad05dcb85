// Queries on the journal (the simulation's event log) for the checks: for each
// Pod that was bound, the nodes that it would have fit, and their scores.

import { keyOf } from '#engine';
import type { Millis, NodeName, v1 } from '#engine';
import { requestsIn } from '#kit';
import type { Run } from '#kit';
import { binds, NEWS_MS } from '../scheduler-filter/journal.ts';
import type { Bind } from '../scheduler-filter/journal.ts';
import { reasonsAgainst } from '../scheduler-filter/model.ts';
import type { NodeInfo } from './contract.ts';
import { rightScores, siblingsOn, totalOf } from './model.ts';

export interface Choice extends Bind {
  /** Two lists of the nodes that the Pod fit: at the time of the bind, and
   *  slightly earlier, in case the scheduler's cache was stale. */
  readonly views: readonly (readonly NodeInfo[])[];
}

/** Returns the binds of the learner's scheduler. Binds made while one of the
 *  scheduler's requests was lost are left out, because the event log does not
 *  show what capacity the scheduler had reserved at that time. */
export function choices(run: Run): readonly Choice[] {
  const lost = requestsIn(run).filter(({ code }) => code === 0);
  const isSure = ({ at }: Bind): boolean => !lost.some((each) =>
    each.sentAt / 1000 <= at && at <= each.at / 1000 + NEWS_MS);
  return binds(run)
    .filter((bind) => bind.entry.by === run.actor && isSure(bind))
    .map((bind) => ({ ...bind, views: [feasibleAt(run, bind, bind.at),
      feasibleAt(run, bind, bind.at - NEWS_MS)] }));
}

/** The nodes that the Pod fit at the time `then`. Pods that were bound after
 *  `then` but before this bind count as placed, because the scheduler had
 *  already assigned them. */
function feasibleAt(
  run: Run, { at, pod }: Bind, then: Millis,
): readonly NodeInfo[] {
  const key = keyOf(pod);
  const before = new Map(run.objectsAt<v1.Pod>('pods', then)
    .map((each) => [each.metadata.uid, each]));
  for (const each of run.objectsAt<v1.Pod>('pods', at)) {
    const { uid } = each.metadata;
    if (before.get(uid)?.spec.nodeName === undefined) before.set(uid, each);
  }
  const others = [...before.values()].filter((each) => keyOf(each) !== key);
  return run.objectsAt<v1.Node>('nodes', then).map((node) => ({
    node,
    pods: others.filter(({ spec }) => spec.nodeName === node.metadata.name),
  })).filter((info) => reasonsAgainst(pod, info).length === 0);
}

/** The correct weighted total of each node. */
export function totalsIn(
  view: readonly NodeInfo[], pod: v1.Pod,
): ReadonlyMap<NodeName, number> {
  return new Map([...rightScores(pod, view)].map(([name, scores]) =>
    [name, totalOf(scores)]));
}

/** The number of Pods on each node that have the same controller as this
 *  Pod. */
export function siblingsIn(
  view: readonly NodeInfo[], pod: v1.Pod,
): ReadonlyMap<NodeName, number> {
  return new Map(view.map((info) =>
    [info.node.metadata.name, siblingsOn(info, pod)]));
}
