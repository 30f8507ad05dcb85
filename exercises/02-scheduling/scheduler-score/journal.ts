// Reads out of a run for the checks: for each Pod that got a node, which nodes
// could have taken it, and how good each of them was.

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
  /** Nodes that could take the Pod, when it was bound and a moment before. */
  readonly sights: readonly (readonly NodeInfo[])[];
}

/** Finds the component's own binds. One that follows a request without an
 *  answer is left out: what it had booked then, nobody can see. */
export function choices(run: Run): readonly Choice[] {
  const lost = requestsIn(run).filter(({ code }) => code === 0);
  const isSure = ({ at }: Bind): boolean => !lost.some((each) =>
    each.sentAt / 1000 <= at && at <= each.at / 1000 + NEWS_MS);
  return binds(run)
    .filter((bind) => bind.entry.by === run.actor && isSure(bind))
    .map((bind) => ({ ...bind, sights: [sightOf(run, bind, bind.at),
      sightOf(run, bind, bind.at - NEWS_MS)] }));
}

/** Pods that were sent somewhere meanwhile had been chosen before. */
function sightOf(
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

/** Node -> its sum of weighted scores. */
export function totalsIn(
  sight: readonly NodeInfo[], pod: v1.Pod,
): ReadonlyMap<NodeName, number> {
  return new Map([...rightScores(pod, sight)].map(([name, scores]) =>
    [name, totalOf(scores)]));
}

/** Node -> how many Pods of the same controller it has. */
export function siblingsIn(
  sight: readonly NodeInfo[], pod: v1.Pod,
): ReadonlyMap<NodeName, number> {
  return new Map(sight.map((info) =>
    [info.node.metadata.name, siblingsOn(info, pod)]));
}
