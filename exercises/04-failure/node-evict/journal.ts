// What the checks read out of a run: for each Pod how long its node had
// NoExecute taints, what it could stand of them, and who deleted it when.

import { isTerminating, toleratedSeconds } from '#engine';
import type { Key, Millis, NodeName, v1 } from '#engine';
import { requestsIn, storedIn } from '#kit';
import type { RequestEntry, Run, StoredEntry } from '#kit';

/** The learner's delete or eviction, as it was stored. */
export interface Deletion {
  readonly key: Key;
  /** As it was before. */
  readonly pod: v1.Pod;
  readonly at: Millis;
  readonly entry: StoredEntry;
}

export function deletionsIn(run: Run): readonly Deletion[] {
  return storedIn(run, 'pods').flatMap((entry): Deletion[] => {
    const pod = entry.before as v1.Pod | undefined;
    const after = entry.after as v1.Pod | undefined;
    const isFirst = entry.by === run.actor && pod !== undefined
      && !isTerminating(pod) && (after === undefined || isTerminating(after));
    return isFirst ? [{ key: entry.key, pod, at: entry.at / 1000, entry }] : [];
  });
}

/** A time in which a Pod was on a node that had NoExecute taints. */
export interface Stay {
  readonly key: Key;
  readonly pod: v1.Pod;
  readonly nodeName: NodeName;
  readonly taints: readonly v1.Taint[];
  /** From the first taint, or the Pod's coming, to the last taint's or the
   *  Pod's end, whoever ended it. */
  readonly from: Millis;
  readonly to: Millis;
  /** Whether the taint was there first. */
  readonly isNewcomer: boolean;
  /** Infinity: for ever. 0: not at all. A further taint does not begin the
   *  clock anew; where the Pod bears it for another time, any time between the
   *  two is right, as upstream and our solution differ there. */
  readonly seconds: number;
  readonly secondsMost: number;
  /** The learner's delete that ended it. */
  readonly deletion: Deletion | undefined;
}

interface Life {
  readonly key: Key;
  readonly pod: v1.Pod;
  readonly nodeName: NodeName;
  readonly from: Millis;
  to: Millis;
}

export function staysIn(run: Run): readonly Stay[] {
  const deletions = deletionsIn(run);
  return livesIn(run).flatMap((life) => {
    const stays: Stay[] = [];
    for (const span of spansOf(run, life.nodeName)) {
      const stay = stayOf(life, span, deletions);
      const last = stays.at(-1);
      if (stay === undefined) continue;
      if (last !== undefined && last.to === stay.from && isTimed(last)
        && isTimed(stay)) {
        stays[stays.length - 1] = joined(last, stay);
      } else stays.push(stay);
    }
    return stays;
  });
}

/** The same Pod's stay that ended when this one began, because the taints or
 *  the tolerations changed. */
export function stayBefore(run: Run, stay: Stay): Stay | undefined {
  return staysIn(run).find(({ pod, to }) =>
    pod.metadata.uid === stay.pod.metadata.uid && to === stay.from);
}

export function isTimed({ seconds }: Stay): boolean {
  return seconds > 0 && seconds < Infinity;
}

function joined(first: Stay, next: Stay): Stay {
  return {
    ...next,
    from: first.from,
    isNewcomer: first.isNewcomer,
    seconds: Math.min(first.seconds, next.seconds),
    secondsMost: Math.max(first.secondsMost, next.secondsMost),
  };
}

function stayOf(
  { key, pod, nodeName, ...life }: Life,
  span: Span,
  deletions: readonly Deletion[],
): Stay | undefined {
  const from = Math.max(life.from, span.from);
  const to = Math.min(life.to, span.to);
  if (from >= to) return undefined;
  const { taints } = span;
  const deletion = deletions.find((each) =>
    each.pod.metadata.uid === pod.metadata.uid);
  const isEnd = deletion !== undefined && deletion.at === to;
  const seconds = toleratedSeconds(taints, pod.spec.tolerations);
  return {
    key, pod, nodeName, taints, from, to, seconds, secondsMost: seconds,
    isNewcomer: life.from > span.from,
    deletion: isEnd ? deletion : undefined,
  };
}

/** From a Pod's having a node to its end, or its being asked to end. One that
 *  is given further tolerations begins another life. */
function livesIn(run: Run): readonly Life[] {
  const lives: Life[] = [];
  const current = new Map<string, Life>();
  for (const { key, before, after, at: micros } of storedIn(run, 'pods')) {
    const at = micros / 1000;
    const pod = (after ?? before) as v1.Pod;
    const { uid } = pod.metadata;
    const { nodeName } = pod.spec;
    const life = current.get(uid);
    const isOver = after === undefined || isTerminating(pod);
    if (life !== undefined && (isOver || !bearsAlike(life.pod, pod))) {
      life.to = Math.min(life.to, at);
    }
    const isSame = life !== undefined && bearsAlike(life.pod, pod);
    if (isSame || isOver || nodeName === undefined) continue;
    const next = { key, pod, nodeName, from: at, to: run.endedAt };
    current.set(uid, next);
    lives.push(next);
  }
  return lives;
}

function bearsAlike(one: v1.Pod, other: v1.Pod): boolean {
  const [first, second] = [one, other].map(({ spec }) =>
    JSON.stringify(spec.tolerations));
  return first === second;
}

interface Span {
  readonly taints: readonly v1.Taint[];
  readonly from: Millis;
  to: Millis;
}

function spansOf(run: Run, nodeName: NodeName): readonly Span[] {
  const spans: Span[] = [];
  let open: Span | undefined;
  for (const { key, after, at: micros } of storedIn(run, 'nodes')) {
    if (key !== nodeName) continue;
    const at = micros / 1000;
    const taints = after === undefined ? [] : noExecuteOf(after as v1.Node);
    if (open !== undefined && textOf(open.taints) === textOf(taints)) continue;
    if (open !== undefined) open.to = at;
    open = taints.length === 0
      ? undefined : { taints, from: at, to: run.endedAt };
    if (open !== undefined) spans.push(open);
  }
  return spans;
}

export function noExecuteOf({ spec }: v1.Node): readonly v1.Taint[] {
  return (spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
}

/** Whether a node was given NoExecute taints in that time, or others. */
export function taintedBetween(
  run: Run, nodeName: NodeName, from: Millis, to: Millis,
): boolean {
  return spansOf(run, nodeName).some((span) =>
    span.from >= from && span.from <= to);
}

function textOf(taints: readonly v1.Taint[]): string {
  return taints.map(({ key, value = '' }) => `${key}=${value}`).join(' ');
}

/** Of all Pods that ever had that name. */
export function uidsOf(run: Run, key: Key): readonly string[] {
  const all = storedIn(run, 'pods').filter((entry) => entry.key === key)
    .map(({ before, after }) => (after ?? before)!.metadata.uid);
  return [...new Set(all)];
}

const POLLED_MS: Millis = 2_000;
const SLOW_MS: Millis = 1_000;

export function deleteRequests(run: Run): readonly RequestEntry[] {
  return requestsIn(run, 'pods').filter(({ request }) =>
    request.verb === 'delete');
}

export function evictionRequests(run: Run): readonly RequestEntry[] {
  return requestsIn(run, 'pods').filter(({ request }) =>
    request.subresource === 'eviction');
}

export function statusRequests(run: Run): readonly RequestEntry[] {
  return requestsIn(run, 'pods').filter(({ request }) =>
    request.subresource === 'status');
}

/** Whether a request was lost, slow, or failed with a server error. */
export function isSetback({ code, at, sentAt }: RequestEntry): boolean {
  return code === 0 || code >= 500 || (at - sentAt) / 1000 > SLOW_MS;
}

/** Another Pod that the learner's controller was polling, or waiting for a
 *  response about, when this one was due. */
export function blockingPod(
  run: Run,
  { key: due }: Pick<Stay, 'key'>,
  at: Millis,
): Key | undefined {
  const others = requestsIn(run, 'pods').filter(({ key }) => key !== due);
  const pending = others.find((entry) => entry.request.verb !== 'watch'
    && isSetback(entry) && entry.sentAt / 1000 < at && entry.at / 1000 > at);
  if (pending !== undefined) return pending.key;
  const gets = others.filter(({ request, sentAt }) =>
    request.verb === 'get' && Math.abs(sentAt / 1000 - at) < POLLED_MS);
  return gets.length > 1 ? gets.at(-1)!.key : undefined;
}

export function requestsAbout(run: Run, key: Key): readonly RequestEntry[] {
  return requestsIn(run, 'pods').filter((entry) => entry.key === key);
}

/** Whether the learner's controller has told of the Pod's eviction by then.
 *  An Event may name the Pod alone, without its uid. */
export function isTold(run: Run, { key, pod }: Deletion, by: Millis): boolean {
  return storedIn(run, 'events').some((entry) => {
    if (entry.by !== run.actor || entry.at / 1000 > by) return false;
    const event = entry.after as v1.Event | undefined;
    const about = event?.involvedObject;
    return event?.reason === 'TaintManagerEviction'
      && `${about?.namespace}/${about?.name}` === key
      && (about?.uid === undefined || about.uid === pod.metadata.uid);
  });
}

/** Time from the Event to the delete, if a request gets lost between them. */
const ALARM_MS: Millis = 15_000;

/** Finds an Event that calls a Pod evicted while nobody asks for its end. */
export function falseAlarmIn(run: Run): Alarm | undefined {
  return alarmsIn(run).find(({ key, at }) =>
    run.upBetween.some(({ from, to }) => from <= at && to >= at + ALARM_MS)
    && !requestsAbout(run, key).some(({ request: { verb }, sentAt }) =>
      verb !== 'get' && Math.abs(sentAt / 1000 - at) <= ALARM_MS));
}

interface Alarm {
  readonly key: Key;
  readonly at: Millis;
  readonly entry: StoredEntry;
}

/** Events of the learner's controller that a Pod is evicted. The real one takes
 *  its word back by an Event of the same reason. */
function alarmsIn(run: Run): readonly Alarm[] {
  return storedIn(run, 'events').flatMap((entry) => {
    const event = entry.after as v1.Event | undefined;
    const isAlarm = entry.by === run.actor
      && event?.reason === 'TaintManagerEviction'
      && !/cancel/i.test(event.message ?? '');
    const { namespace, name } = event?.involvedObject ?? {};
    return isAlarm && name !== undefined
      ? [{ key: `${namespace}/${name}`, at: entry.at / 1000, entry }] : [];
  });
}

/** Status writes of the learner's controller to Pods. */
export function statusWrites(run: Run): readonly StoredEntry[] {
  return storedIn(run, 'pods').filter((entry) =>
    entry.by === run.actor && entry.subresource === 'status');
}

/** The change of a Pod or its node after which its clock would have begun, if
 *  it was deleted so long after it. */
export function changeBefore(
  run: Run,
  { key, nodeName, from, secondsMost, deletion }: Stay,
): StoredEntry | undefined {
  if (deletion === undefined) return undefined;
  const begun = deletion.at - secondsMost * 1_000;
  return run.of('stored').findLast((entry) => {
    const at = entry.at / 1000;
    const isIts = entry.resource === 'pods' ? entry.key === key
      : entry.resource === 'nodes' && entry.key === nodeName;
    return isIts && at > from && at <= begun && at > begun - 1_000;
  });
}
