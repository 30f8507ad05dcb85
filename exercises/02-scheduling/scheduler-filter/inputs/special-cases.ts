// Test cases that need a particular combination of values. They run after the
// generated cases and are not combined with them, which keeps the suite small.

import type { v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { Difference } from '../inputs.ts';

export interface SpecialCase {
  /** Where to look if this is the first case that a filter fails. */
  readonly look?: string;
  readonly differences: readonly Difference[];
}

function tolerating(
  words: string, ...tolerations: readonly v1.Toleration[]
): Difference {
  return { words: `tolerates ${words}`, pod: { tolerations } };
}

function tainted(words: string, ...taints: readonly v1.Taint[]): Difference {
  return { words: `has ${words}`, node: { taints } };
}

function requesting(resource: string, amount: string): Difference {
  const resources = { requests: { [resource]: amount } };
  return {
    words: `requests ${amount} of ${resource}`,
    pod: { containers: [{ name: 'main', resources }] },
  };
}

const DB = { key: 'dedicated', value: 'db', effect: 'NoSchedule' } as const;
const EVICTING = { ...DB, effect: 'NoExecute' } as const;
const HAS_DB: Difference = tainted('the taint dedicated=db:NoSchedule', DB);
const HAS_BOTH: Difference = tainted(
  'the taints dedicated=db:NoSchedule and dedicated=db:NoExecute',
  DB, EVICTING);

const TAINTS: readonly SpecialCase[] = [
  {
    differences: [HAS_DB, tolerating(
      'dedicated=web:NoSchedule and dedicated=db:NoSchedule',
      { ...DB, value: 'web' }, DB)],
  },
  { differences: [HAS_BOTH, tolerating('dedicated=db:NoSchedule', DB)] },
  { differences: [HAS_BOTH, tolerating('dedicated=db:NoExecute', EVICTING)] },
  {
    differences: [tainted(
      'the taints soft:PreferNoSchedule and dedicated=db:NoSchedule',
      { key: 'soft', effect: 'PreferNoSchedule' }, DB)],
  },
  {
    look: 'how you treat tolerationSeconds, which does not affect scheduling',
    differences: [
      tainted('the taint dedicated=db:NoExecute', EVICTING),
      tolerating('dedicated=db:NoExecute for 300 seconds',
        { ...EVICTING, tolerationSeconds: 300 }),
    ],
  },
];

const key = 'node.kubernetes.io/unschedulable';
const CORDONED: Difference =
  { words: 'is cordoned', node: { unschedulable: true } };
const TOLERATES_CORDON: Difference = tolerating(
  `${key}:NoSchedule`, { key, operator: 'Exists', effect: 'NoSchedule' });
const OTHER_REASONS: readonly Difference[] = [
  HAS_DB,
  {
    words: 'has the nodeSelector disk=slow',
    pod: { nodeSelector: { disk: 'slow' } },
  },
  {
    words: 'needs host port 8080',
    ports: [{ containerPort: 80, hostPort: 8080, protocol: 'TCP' }],
  },
  { words: 'allows 1 Pod', has: { pods: '1' } },
];

const CORDONS: readonly SpecialCase[] = [
  {
    differences: [{
      words: 'has spec.unschedulable set to false',
      node: { unschedulable: false },
    }],
  },
  {
    differences: [CORDONED, tolerating(
      `${key}:NoExecute`, { key, operator: 'Exists', effect: 'NoExecute' })],
  },
  {
    differences: [CORDONED, tolerating(`the key ${key} with any effect`,
      { key, operator: 'Exists' })],
  },
  ...OTHER_REASONS.map((reason: Difference): SpecialCase => ({
    look: 'whether your other checks still run for a Pod that tolerates the '
      + 'cordon',
    differences: [CORDONED, TOLERATES_CORDON, reason],
  })),
];

const EMPTY_SELECTOR: SpecialCase = {
  look: 'how you compare an empty value, which matches only an empty label',
  differences: [{
    words: 'has the nodeSelector disk=""', pod: { nodeSelector: { disk: '' } },
  }],
};

const RESOURCES: readonly SpecialCase[] = [
  {
    look: 'how you treat a request of 0, which fits even if the node does not '
      + 'list the resource',
    differences: [requesting('example.com/fpga', '0')],
  },
  { differences: [requesting('ephemeral-storage', '1Gi')] },
  { differences: [requesting('hugepages-2Mi', '4Mi')] },
  {
    look: 'whether you skip a Pod on the node because of its name, which is '
      + 'unique only within a namespace',
    differences: [{ ...requesting('cpu', '2'), words: 'requests 2 CPUs' }, {
      words: 'with the same name, in another namespace',
      state: { namespace: 'other' }, isNamesake: true,
    }],
  },
];

/** Three versions of one node, whose allocatable CPU shrinks and then grows. */
const RESIZES: readonly SpecialCase[] = [
  { differences: [{ words: 'has 4 CPUs', isResized: true }] },
  ...([['3', '4'], ['4', '3']] as const).map(([cpu, before]): SpecialCase => ({
    look: 'what you keep between calls, because a node can change',
    differences: [{
      words: `had ${before} allocatable CPUs in the previous call`,
      has: { cpu }, isResized: true,
    }],
  })),
];

export const SPECIAL_CASES: readonly SpecialCase[] = deepFreeze([
  ...TAINTS, ...CORDONS, EMPTY_SELECTOR, ...RESOURCES, ...RESIZES,
]);
