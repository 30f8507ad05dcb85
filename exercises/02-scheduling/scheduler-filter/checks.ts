// The five properties of stage one, in the order in which they are told.

import { allocatable, conditionOf, fitsNode, keyOf } from '#engine';
import type { Millis, v1 } from '#engine';
import { deadlineFor, fail, pass, seconds } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { suite } from './cases.ts';
import {
  amountText, binds, NEWS_MS, podsOn, stretches, unsaidOf,
} from './journal.ts';
import type { Bind, Stretch } from './journal.ts';
import { bookedBy, isOff, takesPortOf } from './model.ts';

const PATIENCE_MS: Millis = 2_000;

const noOvercommit: Check = {
  id: 'no-overcommit',
  sentence: 'At every bind the requests of the unfinished Pods on that node '
    + 'fit into what it has, and so do their number and their host ports.',
  run(run) {
    for (const bind of binds(run)) {
      const failure = overcommitted(run, bind);
      if (failure !== undefined) return fail(failure);
    }
    return pass(false);
  },
};

function overcommitted(run: Run, bind: Bind): Failure | undefined {
  const { at, pod, nodeName, entry } = bind;
  const node = run.objectAt<v1.Node>('nodes', nodeName, at);
  if (node === undefined) return undefined;
  const has = allocatable(node);
  const there = podsOn(run, nodeName, at);
  const booked = bookedBy(there);
  const over = Object.keys(booked).find((name) =>
    booked[name]! > (has[name] ?? 0));
  if (over === undefined) return portTaken(bind, there);
  const names = there.map(({ metadata: { name } }) => name);
  return {
    expected: `at most ${amountText(over, has[over] ?? 0)} on ${nodeName}`,
    happened: `${amountText(over, booked[over]!)} after binding ${keyOf(pod)}`,
    at,
    look: `the ${names.length} Pods there: ${shortened(names)}`,
    entries: [entry],
  };
}

function portTaken(
  { at, pod, nodeName, entry }: Bind, there: readonly v1.Pod[],
): Failure | undefined {
  const other = there.find((each) =>
    keyOf(each) !== keyOf(pod) && takesPortOf(pod, [each]));
  if (other === undefined) return undefined;
  return {
    expected: `${keyOf(pod)} kept off ${nodeName} (${
      keyOf(other)} has its host port)`,
    happened: 'bound there',
    at, look: 'the host ports of both', entries: [entry],
  };
}

function shortened(names: readonly string[]): string {
  if (names.length <= 4) return names.join(', ');
  return `${names.slice(0, 3).join(', ')} … ${names.at(-1)}`;
}

const keepsOffTaints: Check = {
  id: 'keeps-off-taints',
  sentence: 'No Pod is bound to a cordoned node, or to one with a '
    + 'NoSchedule or NoExecute taint that it does not tolerate.',
  run(run) {
    return firstBind(run, (pod, node) => (isOff(pod, node)
      ? { expected: whatKeepsOff(node), look: 'what you remember of this node' }
      : undefined));
  },
};

function whatKeepsOff({ spec }: v1.Node): string {
  if (spec.unschedulable) return 'it is cordoned';
  return (spec.taints ?? []).map(({ key, value, effect }) =>
    `${key}${value === undefined ? '' : `=${value}`}:${effect}`).join(', ');
}

const keepsSelectors: Check = {
  id: 'keeps-selectors',
  sentence: 'No Pod is bound to a node that misses its nodeSelector or its '
    + 'required node affinity.',
  run(run) {
    return firstBind(run, (pod, node) => (fitsNode(pod, node) ? undefined
      : { expected: 'its labels do not match', look: "the node's labels" }));
  },
};

/** The first bind that a node speaks against, now and a moment before. */
function firstBind(
  run: Run,
  against: (
    pod: v1.Pod,
    node: v1.Node,
  ) => { readonly expected: string; readonly look: string } | undefined,
) {
  for (const { at, pod, nodeName, entry } of binds(run)) {
    const node = run.objectAt<v1.Node>('nodes', nodeName, at);
    const earlier = run.objectAt<v1.Node>('nodes', nodeName, at - NEWS_MS);
    if (node === undefined || earlier === undefined) continue;
    const found = against(pod, node);
    if (found === undefined || against(pod, earlier) === undefined) continue;
    const { expected, look } = found;
    return fail({
      expected: `${keyOf(pod)} kept off ${nodeName} (${expected})`,
      happened: 'bound there',
      at, look, entries: [entry],
    });
  }
  return pass(false);
}

const bindsWhenPossible: Check = {
  id: 'binds-when-possible',
  sentence: 'A Pod that some node could take is bound within 2 s.',
  run(run) {
    const late = stretches(run, ({ feasible }) =>
      (feasible.length > 0 ? 'feasible' : undefined));
    const first = earliest(run, late);
    if (first === undefined) return pass(hasChosen(run));
    const { due: at, waiting: { key, pod, feasible } } = first;
    const said = saidOf(run.objectAt<v1.Pod>('pods', key, at) ?? pod);
    return fail({
      expected: `${key} on ${listed(feasible)} by ${seconds(at)}`,
      happened: `Pending; ${said ?? 'no reason was written'}`,
      at,
      look: `what you say of ${feasible[0]} and ${key}`,
    });
  },
};

/** The harness takes the first node that is allowed, so that a second one
 *  means that the first was not. */
function hasChosen(run: Run): boolean {
  const nodes = binds(run).filter(({ entry }) => entry.by === run.actor)
    .map(({ nodeName }) => nodeName);
  return new Set(nodes).size > 1;
}

export function listed(names: readonly string[]): string {
  return names.length === 1 ? names[0]! : `one of ${names.join(', ')}`;
}

interface Late extends Stretch {
  /** Until then a scheduler that was up could have done it. */
  readonly due: Millis;
}

/** The earliest stretch that lasted longer than anybody should wait. */
function earliest(
  run: Run,
  all: Iterable<Stretch>,
  isWrong: (late: Late) => boolean = () => true,
): Late | undefined {
  let first: Late | undefined;
  for (const stretch of all) {
    const due = deadlineFor(run, stretch.from, PATIENCE_MS, []);
    const late = { ...stretch, due };
    if (late.to <= late.due || !isWrong(late)) continue;
    if (first === undefined || late.from < first.from) first = late;
  }
  return first;
}

const saysWhy: Check = {
  id: 'says-why',
  sentence: 'Of a Pod that no node can take, the condition PodScheduled says '
    + 'within 2 s for how many nodes, and for each the first reason.',
  run(run) {
    const [first] = [saidOtherwise(run), boundInstead(run)]
      .flatMap((found) => found ?? [])
      .sort((one, other) => one.at - other.at);
    return first === undefined ? pass(false) : fail(first);
  },
};

function saidOtherwise(run: Run): Failure | undefined {
  const saidThen = ({ due, waiting: { key } }: Late): string | undefined =>
    saidOf(run.objectAt<v1.Pod>('pods', key, due));
  const all = stretches(run, ({ feasible, sentence }) =>
    (feasible.length > 0 ? undefined : sentence));
  const first = earliest(run, all, (late) => saidThen(late) !== late.value);
  if (first === undefined) return undefined;
  const said = saidThen(first);
  return {
    expected: `"${first.value}" of ${first.waiting.key}`,
    happened: said === undefined ? 'nothing' : `"${said}"`,
    at: first.due,
    look: 'the reason that you give for each node',
    // Timelines do not show in which words it was said.
    ...said === undefined ? {} : { entries: [] },
  };
}

/** Finds a Pod that no node could take and that got one: whoever binds it says
 *  nothing of it, and so nothing wrong. */
function boundInstead(run: Run): Failure | undefined {
  for (const bind of binds(run)) {
    const { at, pod, nodeName, entry } = bind;
    if (entry.by !== run.actor) continue;
    const unsaid = unsaidOf(run, bind);
    if (unsaid === undefined) continue;
    return {
      expected: `"${unsaid}" of ${keyOf(pod)}`,
      happened: `it was bound to ${nodeName}`,
      at, look: `the reason that you give for ${nodeName}`, entries: [entry],
    };
  }
  return undefined;
}

/** The first sentence of what was written about a Pod that waits. A name such
 *  as example.com/gpu does not end it. */
function saidOf(pod: v1.Pod | undefined): string | undefined {
  const condition = pod && conditionOf(pod, 'PodScheduled');
  if (condition?.status !== 'False') return undefined;
  if (condition.reason !== 'Unschedulable') return undefined;
  const [sentence] = (condition.message ?? '').split(/\.(?:\s|$)/);
  return `${sentence}.`;
}

export const checks: readonly Check[] = [
  noOvercommit, keepsOffTaints, keepsSelectors, bindsWhenPossible, saysWhy,
].map(suite.extend);
