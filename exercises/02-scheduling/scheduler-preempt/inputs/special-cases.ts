// Test cases that each need one particular pending Pod and set of nodes. They
// run after the generated cases.

import type { ExistingPod, FullNode, Setup } from '../inputs.ts';

function full(...there: readonly ExistingPod[]): FullNode {
  return { there };
}

/** A node that has free CPU but no free slot. */
function crowded(...there: readonly ExistingPod[]): FullNode {
  return { there, maxPods: there.length, words: `allows ${there.length} Pods` };
}

const LOW: ExistingPod = { priority: 10, cpu: 4 };
const COVERED: ExistingPod = { ...LOW, isCovered: true };
const UNCOVERED: FullNode = full({ priority: 20, cpu: 4 });

const ANY_LOWER = 'which Pods you consider as victims: every Pod in the '
  + "node's list that has a lower priority";
const SLOTS = 'whether you let filter decide what fits, because a node can '
  + 'also run out of slots for Pods';
const ANY_PRIORITY = 'how you compare priorities, which can be 0 or negative';

export const SPECIAL_CASES: readonly Setup[] = [
  [{ cpu: 2, look: ANY_LOWER }, [full({ ...LOW, neverPreempts: true })]],
  [{ cpu: 2, look: ANY_LOWER }, [full({ ...LOW, isAssumed: true, hours: 0 })]],
  [{ cpu: 2, look: ANY_LOWER }, [full({ ...LOW, owner: 'DaemonSet' })]],
  [{ cpu: 2, look: ANY_LOWER }, [full({ ...LOW, owner: 'StatefulSet' })]],
  [{ cpu: 2, priority: 0, look: ANY_PRIORITY },
    [full({ priority: -10, cpu: 4 })]],
  [{ cpu: 2, priority: -5, look: ANY_PRIORITY },
    [full({ priority: 0, cpu: 2 }, { priority: -10, cpu: 2 })]],
  [{ cpu: 1, look: SLOTS },
    [crowded({ priority: 20, cpu: 1 }, { priority: 10, cpu: 1 })]],
  [{ cpu: 1, look: SLOTS },
    [crowded({ priority: 200, cpu: 1 }, { priority: 10, cpu: 0 })]],
  [{
    cpu: 4,
    look: 'how you tell Pods apart, because a name is unique only within a '
      + 'namespace',
  }, [full({ priority: 10, cpu: 2 },
    { priority: 200, cpu: 2, namespace: 'other', isNamesake: true })]],
  [{
    cpu: 2, allowed: 0,
    look: 'whether you pass the budgets of every namespace to overBudget',
  }, [full({ ...COVERED, namespace: 'other' }), UNCOVERED]],
  [{
    cpu: 2, allowed: 1,
    look: 'whether you sort the Pods before you pass them to overBudget',
  }, [full({ ...COVERED, priority: 5, cpu: 1 }, { ...COVERED, cpu: 3 }),
    UNCOVERED]],
  [{
    cpu: 4, allowed: 0,
    look: "how you find the oldest of a node's highest-priority victims, "
      + 'which need not be the first that you tried to put back',
  }, [full({ ...COVERED, cpu: 2, hours: 1 }, { ...LOW, cpu: 2, hours: 5 }),
    full({ ...COVERED, cpu: 2 }, { ...LOW, cpu: 2 })]],
];
