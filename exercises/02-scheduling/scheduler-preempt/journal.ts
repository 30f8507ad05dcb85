// Reads out of a run each answer of your choice, and the world in which it was
// asked.

import { isFinished, isTerminating, keyOf } from '#engine';
import type { Key, Millis, policyv1, v1 } from '#engine';
import type { Run } from '#kit';
import type { Preemption } from './contract.ts';
import { priorityOf } from './rules.ts';
import type { Asked } from './rules.ts';
import { readAnswer } from './answer-in-words.ts';
import type { Loss } from './answer-in-words.ts';

type Says = ReturnType<typeof saysIn>[number];

function saysIn(run: Run) {
  return run.of('says').filter(({ actor }) => actor === run.actor);
}

export interface Decision {
  readonly at: Millis;
  readonly entry: Says;
  readonly pod: Key;
  /** Undefined: nobody has to leave. */
  readonly loss: Loss | undefined;
}

const known = new WeakMap<Run, readonly Decision[]>();

export function decisionsIn(run: Run): readonly Decision[] {
  let decisions = known.get(run);
  if (decisions === undefined) {
    decisions = saysIn(run).flatMap((entry) => {
      const said = readAnswer(entry.text);
      return said === undefined ? []
        : [{ ...said, at: entry.at / 1000, entry }];
    });
    known.set(run, decisions);
  }
  return decisions;
}

/** Time within which the scheduler has heard of a change. */
const NEWS_MS: Millis = 100;

/** Worlds that the scheduler may have had before it: what was stored right then
 *  or a moment ago. Each comes with the answer in it, unless somebody in the
 *  answer is not there. */
export function* worldsOf(
  run: Run, { at, pod: key, loss }: Decision,
): Generator<readonly [Asked, Preemption | undefined]> {
  for (const time of timesBefore(run, at)) {
    const asked = askedAt(run, key, time, at);
    if (asked === undefined) continue;
    if (loss === undefined) yield [asked, undefined];
    else {
      const { nodeName } = loss;
      const info = asked.on.find(({ node }) => node.metadata.name === nodeName);
      const victims = loss.victims.flatMap((victim) =>
        info?.pods.find((each) => keyOf(each) === victim) ?? []);
      if (victims.length < loss.victims.length) continue;
      yield [asked, { nodeName, victims }];
    }
  }
}

/** Gives that time, and those of the last changes before it. */
function timesBefore(run: Run, at: Millis): readonly Millis[] {
  const changes = run.of('stored')
    .filter(({ resource }) => RESOURCES.has(resource))
    .map((entry) => entry.at / 1000)
    .filter((time) => time < at && time > at - NEWS_MS);
  return [at, ...changes.reverse().map((time) => time - 0.001)];
}
const RESOURCES = new Set(['pods', 'nodes', 'poddisruptionbudgets.policy']);

function askedAt(
  run: Run, key: Key, time: Millis, at: Millis,
): Asked | undefined {
  const all = run.objectsAt<v1.Pod>('pods', time);
  const pod = run.objectAt<v1.Pod>('pods', key, at);
  if (pod === undefined) return undefined;
  const chosen = chosenAt(run, at);
  const expected = expectedAt(run, at);
  const placeOf = (each: v1.Pod): string | undefined => {
    const own = keyOf(each);
    return each.spec.nodeName ?? chosen.get(own)
      ?? (priorityOf(each) >= priorityOf(pod) ? expected.get(own) : undefined);
  };
  const others = all.filter((each) => keyOf(each) !== key);
  return {
    pod,
    on: run.objectsAt<v1.Node>('nodes', time).map((node) => ({
      node, pods: others.filter((each) => placeOf(each) === node.metadata.name),
    })),
    budgets: run.objectsAt<policyv1.PodDisruptionBudget>(
      'poddisruptionbudgets.policy', time),
  };
}

/** Pods with a node that is not written yet: it will be, a moment later. */
function chosenAt(run: Run, at: Millis): ReadonlyMap<Key, string> {
  const chosen = new Map<Key, string>();
  for (const { actor, request, key, ...rest } of run.of('request')) {
    const { subresource, body } = request;
    const { target } = (body ?? {}) as Partial<v1.Binding>;
    const isUnderWay = actor === run.actor && subresource === 'binding'
      && rest.sentAt / 1000 <= at && rest.at / 1000 >= at;
    if (isUnderWay && target?.name !== undefined && key !== undefined) {
      chosen.set(key, target.name);
    }
  }
  return chosen;
}

/** Pods for which others are leaving a node. */
function expectedAt(run: Run, at: Millis): ReadonlyMap<Key, string> {
  const expected = new Map<Key, string>();
  for (const { at: then, pod, loss } of decisionsIn(run)) {
    if (then >= at) break;
    if (loss === undefined) expected.delete(pod);
    else expected.set(pod, loss.nodeName);
  }
  return expected;
}

/** Tells whether a Pod waits for a node. */
export function isWaiting(pod: v1.Pod | undefined): boolean {
  return pod !== undefined && pod.spec.nodeName === undefined
    && !isTerminating(pod) && !isFinished(pod);
}
