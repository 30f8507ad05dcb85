// The wording of failures: what a request was, and why a bind was late.

import { isFinished, keyOf } from '#engine';
import type { Millis, v1 } from '#engine';
import { seconds, storedIn } from '#kit';
import type { RequestEntry, Run } from '#kit';
import { bindsIn, createdAt, isSame, podWritesIn } from './journal.ts';
import type { Bind, Period } from './journal.ts';

export function writeText(
  { request: { verb, subresource } }: RequestEntry,
): string {
  if (subresource === 'binding') return 'bind';
  return subresource === undefined ? `request to ${verb} the Pod`
    : `${subresource} ${verb}`;
}

/** Names the likely reason why a Pod got no bind during `period`. `refused` is
 *  the Pod's last failed bind, if it had one. */
export function whyLate(
  run: Run, period: Period, refused: Bind | undefined,
): string {
  const { from } = period;
  if (refused !== undefined) {
    const { code } = refused.entry;
    return `what you do after its bind ${code === 0 ? 'timed out'
      : `failed with status ${code}`} at ${seconds(refused.to)}: stop assuming `
      + 'the Pod, and retry it after a backoff of at most 10 seconds';
  }
  const freed = bindsIn(run).find(({ isRefused, to }) =>
    isRefused && to === from);
  if (freed !== undefined) {
    return 'whether you retry waiting Pods when a failed bind frees capacity, '
      + `as the one for ${freed.key} did at ${seconds(from)}`;
  }
  const open = [...podWritesIn(run), ...bindsIn(run).map(({ entry }) => entry)]
    .find(({ sentAt, at }) => sentAt / 1000 <= from && at / 1000 > from);
  if (open === undefined) return missedChange(run, period);
  return 'whether your loop blocks, or misses changes, while a request is in '
    + `flight (here, a ${writeText(open)} for ${open.key})`;
}

function missedChange(run: Run, { pod, from }: Period): string {
  const change = storedIn(run, 'pods', 'nodes').findLast(({ at, by }) =>
    at / 1000 <= from && by !== run.actor);
  if (change === undefined || createdAt(run, pod) === from) {
    return missedNewPod(run, pod, from);
  }
  const { resource, key, before, after } = change;
  if (after?.metadata.uid === pod.metadata.uid) {
    return 'whether you retry a Pod when its own spec changes';
  }
  const isPod = resource === 'pods';
  const what = after === undefined ? 'is deleted'
    : before === undefined ? 'is added'
      : isPod && isFinished(after as v1.Pod) ? 'finishes' : 'is updated';
  return `whether you retry waiting Pods when a ${isPod ? 'Pod' : 'node'} ${
    what} (here, ${key})`;
}

/** Names the likely reason why a Pod that fit from the start got no bind. */
function missedNewPod(run: Run, pod: v1.Pod, from: Millis): string {
  const others = run.objectsAt<v1.Pod>('pods', from)
    .filter((each) => !isSame(each, pod));
  const namesake = others.find(({ metadata }) =>
    metadata.name === pod.metadata.name);
  if (namesake !== undefined) {
    return 'whether you try each new Pod, and whether you confuse this one '
      + `with ${keyOf(namesake)}, which has the same name`;
  }
  const failed = others.find((each) => each.spec.nodeName === undefined
    && bindsIn(run).some((sent) =>
      sent.isRefused && sent.to <= from && isSame(sent.pod, each)));
  if (failed !== undefined) {
    return 'whether you try each new Pod, even while another Pod is backing '
      + `off (here, ${keyOf(failed)})`;
  }
  return 'whether you try each new Pod, and whether a deleted Pod that you '
    + 'still assume is taking its place on the node';
}
