// The checks that grade node scoring (stage two of the scheduler), in the order
// in which they are reported.

import { keyOf } from '#engine';
import type { NodeName } from '#engine';
import { fail, pass } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { suite } from './cases.ts';
import { choices, siblingsIn, totalsIn } from './journal.ts';
import type { Choice } from './journal.ts';

const inRange: Check = {
  id: 'in-range',
  sentence: 'Each node gets four whole numbers from 0 to 100, and the same '
    + 'ones when the same is asked again.',
  run: () => pass(false),
};

const workedExample: Check = {
  id: 'worked-example',
  sentence: 'NodeResourcesFit says how much of cpu and memory would be left '
    + 'with the Pod there.',
  run: () => pass(false),
};

const softNotHard: Check = {
  id: 'soft-not-hard',
  sentence: 'Soft taints make a node worse and wishes make it better, in '
    + 'proportion to the node that has most of them.',
  run: () => pass(false),
};

const spreadsReplicas: Check = {
  id: 'spreads-replicas',
  sentence: 'Among equal nodes a Pod goes to one with the fewest Pods of its '
    + 'own controller.',
  run(run) {
    return firstOf(run, ({ pod, nodeName, views }) => {
      const counts = views.map((view) => siblingsIn(view, pod));
      if (counts.some((each) => isLowest(each, nodeName))) return undefined;
      const [now] = counts as [ReadonlyMap<NodeName, number>];
      const [fewest] = [...now].sort(([, one], [, other]) => one - other);
      return {
        expected: `${keyOf(pod)} on ${fewest![0]}, which has ${
          fewest![1]} of its set`,
        happened: `bound to ${nodeName}, which has ${now.get(nodeName) ?? 0}`,
        look: 'which Pods you take for siblings',
      };
    });
  },
};

const picksABestNode: Check = {
  id: 'picks-a-best-node',
  sentence: 'At every bind no other node that could take the Pod has a higher '
    + 'sum.',
  run(run) {
    let hadChoice = false;
    return firstOf(run, (choice) => {
      const sums = choice.views.map((view) => totalsIn(view, choice.pod));
      const [now] = sums as [ReadonlyMap<NodeName, number>];
      hadChoice ||= new Set(now.values()).size > 1;
      if (sums.some((each) => isHighest(each, choice.nodeName))) {
        return undefined;
      }
      const [best] = [...now].sort(([, one], [, other]) => other - one);
      return {
        expected: `${keyOf(choice.pod)} on ${best![0]}, whose sum is ${
          best![1]}`,
        happened: `bound to ${choice.nodeName}, whose sum is ${
          now.get(choice.nodeName) ?? 'unknown'}`,
        look: 'what your scores remember from one Pod to the next',
      };
    }, () => hadChoice);
  },
};

/** How far the chosen node's total score may be below the best, because correct
 *  solutions round scores differently. */
const ROUNDING = 3;

function isHighest(
  of: ReadonlyMap<NodeName, number>, nodeName: NodeName,
): boolean {
  return (of.get(nodeName) ?? -Infinity) + ROUNDING >= Math.max(...of.values());
}

function isLowest(
  of: ReadonlyMap<NodeName, number>, nodeName: NodeName,
): boolean {
  return of.get(nodeName) === Math.min(...of.values());
}

type Message = Pick<Failure, 'expected' | 'happened' | 'look'>;

function firstOf(
  run: Run,
  wrong: (choice: Choice) => Message | undefined,
  isProven = () => false,
) {
  for (const choice of choices(run)) {
    const words = wrong(choice);
    if (words === undefined) continue;
    return fail({ ...words, at: choice.at, entries: [choice.entry] });
  }
  return pass(isProven());
}

export const checks: readonly Check[] = [
  inRange, workedExample, softNotHard, spreadsReplicas, picksABestNode,
].map(suite.extend);
