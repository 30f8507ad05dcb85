// Uses recursion to decide for one Pod after another whether it can stay.

import type { v1 } from '#engine';
import { parseTime } from '#engine';
import { overBudget } from '../../contract.ts';
import type { Budgets, NodeInfo, Preemption } from '../../contract.ts';
import { filter } from '../../given.ts';

// ---- stage four: preemption ----

type Loss = readonly v1.Pod[];

export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  const { priority = 0, preemptionPolicy } = pod.spec;
  if (preemptionPolicy === 'Never') return undefined;
  const isLower = ({ spec }: v1.Pod): boolean =>
    (spec.priority ?? 0) < priority;
  type Best = (Preemption & { key: string }) | undefined;
  return nodes.reduce<Best>((best, on) => {
    const lower = on.pods.filter(isLower).sort((a, b) =>
      (keyOfPod(a) < keyOfPod(b) ? 1 : -1));
    const others = on.pods.filter((each) => !isLower(each));
    if (filter(pod, { ...on, pods: others }) !== undefined) return best;
    const kept = [...overBudget(lower, budgets)];
    const victims = returning(pod, { ...on, pods: others },
      [...kept, ...lower.filter((each) => !kept.includes(each))]);
    const key = keyOfLoss(victims, kept);
    return best === undefined || key < best.key
      ? { nodeName: on.node.metadata.name, victims, key } : best;
  }, undefined);
}

function returning(pod: v1.Pod, on: NodeInfo, [first, ...rest]: Loss): Loss {
  if (first === undefined) return [];
  const more = { ...on, pods: [...on.pods, first] };
  return filter(pod, more) === undefined ? returning(pod, more, rest)
    : [first, ...returning(pod, on, rest)];
}

/** Pads a number so that the strings sort like the numbers. */
function digits(value: number): string {
  return String(value + 10 ** 14).padStart(16, '0');
}

/** A sort key that grows with the Pod's priority, and then with its age. */
function keyOfPod({ spec, status: { startTime } }: v1.Pod): string {
  const age = startTime === undefined ? 0 : 10 ** 13 - parseTime(startTime);
  return digits(spec.priority ?? 0) + digits(age);
}

function keyOfLoss(victims: Loss, kept: Loss): string {
  const top = victims.map(keyOfPod).sort().at(-1) ?? '';
  const sum = victims.reduce((all, { spec }) => all + (spec.priority ?? 0), 0);
  return digits(victims.filter((each) => kept.includes(each)).length)
    + top.slice(0, 16) + digits(victims.length) + digits(sum) + top.slice(16);
}

export * from '../../given.ts';
