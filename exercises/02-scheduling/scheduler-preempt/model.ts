// Decides whether a result of `choose` is correct, and if not, which check it
// fails. A result may differ from kube-scheduler's as long as it causes no more
// disruption.

import { isFinished, parseTime } from '#engine';
import type { v1 } from '#engine';
import { reasonsAgainst } from '../scheduler-filter/model.ts';
import { overBudget } from './contract.ts';
import type { Budgets, NodeInfo, Preemption } from './contract.ts';

export type RuleId = 'only-lower' | 'boards-after-them' | 'none-too-many'
  | 'least-harm' | 'never-means-never';

export interface Fault {
  readonly rule: RuleId;
  readonly expected: string;
  readonly happened: string;
  readonly look: string;
}

/** The arguments of one call to `choose`. */
export interface ClusterState {
  readonly pod: v1.Pod;
  readonly on: readonly NodeInfo[];
  readonly budgets: Budgets;
}

export function faultIn(
  state: ClusterState, chosen: Preemption | undefined,
): Fault | undefined {
  const best = bestOf(state);
  if (chosen === undefined) {
    return best === undefined ? undefined : {
      rule: 'boards-after-them',
      expected: `${lossOf(best)} to make room`,
      happened: 'nobody has to leave, so the Pod waits for ever',
      look: 'which nodes could take the Pod without the less important ones',
    };
  }
  return wrongVictims(state, chosen) ?? moreHarm(state, chosen, best);
}

function wrongVictims(
  { pod, on }: ClusterState, { nodeName, victims }: Preemption,
): Fault | undefined {
  if (pod.spec.preemptionPolicy === 'Never') {
    return {
      rule: 'never-means-never',
      expected: 'nobody to leave',
      happened: lostBy(nodeName, victims),
      look: 'whom the Pod itself wants to send away',
    };
  }
  const equal = victims.find((each) => priorityOf(each) >= priorityOf(pod));
  if (equal !== undefined) {
    return {
      rule: 'only-lower',
      expected: `only Pods below priority ${priorityOf(pod)} to leave`,
      happened: `one of priority ${priorityOf(equal)} has to leave ${nodeName}`,
      look: 'with what you compare the priority of a Pod that is there',
    };
  }
  const info = on.find(({ node }) => node.metadata.name === nodeName)!;
  const stay = info.pods.filter((each) => !victims.includes(each));
  const [reason] = reasonsAgainst(pod, { ...info, pods: stay });
  if (reason !== undefined) {
    return {
      rule: 'boards-after-them',
      expected: 'a node with room, once the victims are gone,',
      happened: `${lostBy(nodeName, victims)}, and still says "${reason}"`,
      look: 'whether the Pod fits without the victims',
    };
  }
  const spared = victims.find((each) =>
    reasonsAgainst(pod, { ...info, pods: [...stay, each] }).length === 0);
  return spared === undefined ? undefined : {
    rule: 'none-too-many',
    expected: `one victim less, ${isFinished(spared) ? 'who is finished'
      : `of priority ${priorityOf(spared)}`},`,
    happened: lostBy(nodeName, victims),
    look: 'who can stay after all',
  };
}

function moreHarm(
  { on, budgets, pod }: ClusterState,
  chosen: Preemption, best: Preemption | undefined,
): Fault | undefined {
  if (best === undefined) return undefined;
  const measures = [violationsIn, violationsAmong].map((count) =>
    (one: Preemption) => harmOf(one, count(pod, on, budgets, one)));
  const rules = measures.map((harm) => firstWorse(harm(chosen), harm(best)));
  if (rules.includes(undefined)) return undefined;
  const rule = RULES[rules[0]!]!;
  const isOld = rule === 'start';
  return {
    rule: 'least-harm',
    expected: `${lossOf(best)}${isOld ? ', begun later,' : ''}${
      rule === 'budget' ? ', which no budget keeps,' : ''}`,
    happened: `yours: ${lostBy(chosen.nodeName, chosen.victims)}`,
    look: LOOK[rule],
  };
}

const RULES = ['budget', 'top', 'count', 'sum', 'start'] as const;
const LOOK: Readonly<Record<typeof RULES[number], string>> = {
  budget: 'whom a budget would rather keep',
  top: 'how important the most important victim is',
  count: 'how many have to leave',
  sum: 'how important all victims are together',
  start: 'who has run longer',
};

/** Compares the costs of two preemptions, criterion by criterion. If `one` is
 *  worse, returns the index of the first criterion that differs. */
function firstWorse(
  one: readonly number[], other: readonly number[],
): number | undefined {
  const i = one.findIndex((value, at) => value !== other[at]);
  return i >= 0 && one[i]! > other[i]! ? i : undefined;
}

// ---- what the real scheduler would do ----

/** The cost of a preemption, most important criterion first. Upstream adds 2^31
 *  to each priority before summing, so that fewer victims always win. Here the
 *  number of victims comes before the sum instead. */
function harmOf({ victims }: Preemption, violations: number): number[] {
  const priorities = victims.map(priorityOf);
  const top = Math.max(...priorities);
  const first = Math.min(...victims
    .filter((each) => priorityOf(each) === top).map(startOf));
  const sum = priorities.reduce((all, each) => all + each, 0);
  return [violations, top, victims.length, sum, -first];
}

/** Counts budget violations as upstream does. It first marks which of the
 *  node's lower-priority Pods a budget protects, and then counts the victims
 *  that are marked. */
function violationsIn(
  pod: v1.Pod, on: readonly NodeInfo[], budgets: Budgets, one: Preemption,
): number {
  const info = on.find(({ node }) => node.metadata.name === one.nodeName)!;
  const kept = overBudget(lowerOn(pod, info), budgets);
  return one.victims.filter((each) => kept.has(each)).length;
}

/** Counts budget violations among the actual victims only. */
function violationsAmong(
  _pod: v1.Pod, _on: readonly NodeInfo[], budgets: Budgets,
  { victims }: Preemption,
): number {
  return overBudget(victims, budgets).size;
}

function bestOf({ pod, on, budgets }: ClusterState): Preemption | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return undefined;
  let best: Preemption | undefined;
  let least: number[] = [];
  for (const info of on) {
    const victims = victimsOn(pod, info, budgets);
    if (victims === undefined) continue;
    const one = { nodeName: info.node.metadata.name, victims };
    const harm = harmOf(one, violationsIn(pod, on, budgets, one));
    if (best !== undefined && firstWorse(least, harm) === undefined) continue;
    best = one;
    least = harm;
  }
  return best;
}

function victimsOn(
  pod: v1.Pod, info: NodeInfo, budgets: Budgets,
): readonly v1.Pod[] | undefined {
  const lower = lowerOn(pod, info);
  const kept = overBudget(lower, budgets);
  const fits = (victims: readonly v1.Pod[]): boolean => reasonsAgainst(pod, {
    ...info, pods: info.pods.filter((each) => !victims.includes(each)),
  }).length === 0;
  if (!fits(lower)) return undefined;
  let victims = lower;
  for (const each of [...kept, ...lower.filter((one) => !kept.has(one))]) {
    const fewer = victims.filter((one) => one !== each);
    if (fits(fewer)) victims = fewer;
  }
  return victims;
}

function lowerOn(pod: v1.Pod, { pods }: NodeInfo): readonly v1.Pod[] {
  return pods.filter((each) => priorityOf(each) < priorityOf(pod))
    .sort((a, b) => priorityOf(b) - priorityOf(a) || startOf(a) - startOf(b));
}

export function priorityOf({ spec }: v1.Pod): number {
  return spec.priority ?? 0;
}

function startOf({ status: { startTime } }: v1.Pod): number {
  return startTime === undefined
    ? Number.MAX_SAFE_INTEGER : parseTime(startTime);
}

// ---- messages ----

const COUNTS = ['nobody', 'one Pod', 'two Pods', 'three Pods', 'four Pods'];

/** Describes an expected result, such as 'node-2 to lose two Pods of priority
 *  20 and 10'. */
function lossOf({ nodeName, victims }: Preemption): string {
  return `${nodeName} to lose ${describeVictims(victims)}`;
}

function lostBy(nodeName: string, victims: readonly v1.Pod[]): string {
  return `${nodeName} loses ${describeVictims(victims)}`;
}

function describeVictims(victims: readonly v1.Pod[]): string {
  const count = COUNTS[victims.length] ?? `${victims.length} Pods`;
  if (victims.length === 0) return count;
  const priorities = [...new Set(victims.map(priorityOf))]
    .sort((a, b) => b - a);
  return `${count} of priority ${priorities.join(' and ')}`;
}
