// The variants of Pods and nodes that the test cases combine. They cover the
// values on which each of the four scores could go wrong.

import type { v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { Plugin } from '../model.ts';
import { LOOK } from './rules.ts';
import { ONE_SIBLING, SPREAD } from './siblings.ts';

export interface PodVariant {
  /** Describes the Pod in a failure message, if it is the one being scored. */
  readonly words?: string;
  /** The rule that this variant tests, for a failure message. */
  readonly look?: string;
  readonly spec?: Partial<v1.PodSpec>;
  readonly metadata?: Partial<v1.Pod['metadata']>;
  readonly phase?: v1.PodStatus['phase'];
  /** True for a Pod that was assigned to the node but is not bound yet. */
  readonly isChosen?: boolean;
}
export interface NodeVariant {
  /** The description that follows the node's name in a failure message. */
  readonly words: string;
  readonly look?: string;
  readonly has?: Amounts;
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly v1.Taint[];
  readonly there?: readonly PodVariant[];
}
type Amounts = Readonly<Record<string, string>>;

/** A group of test cases for one plugin. */
export interface CaseGroup {
  readonly plugin: Plugin;
  /** Variants of the Pod being scored. The first is the baseline. */
  readonly pods: readonly PodVariant[];
  readonly plain: readonly NodeVariant[];
  /** Variants that can replace the baseline nodes in `plain`. Only the first
   *  `most` of those nodes are ever replaced. */
  readonly nodes: readonly NodeVariant[];
  /** The maximum number of differences from the baseline in one test case. */
  readonly most: number;
}

// ---- NodeResourcesFit ----

function requesting(
  requests: Amounts | undefined, more: Partial<v1.Container> = {},
): v1.Container {
  return {
    name: 'main', ...more,
    ...requests === undefined ? {} : { resources: { requests } },
  };
}

function booked(
  cpu: string, memory: string, more: PodVariant = {},
): readonly PodVariant[] {
  return [{ spec: { containers: [requesting({ cpu, memory })] }, ...more }];
}

const SIZES: readonly PodVariant[] = [
  { words: 'a Pod requesting 1 CPU and 1Gi' },
  {
    words: 'a Pod without requests',
    look: LOOK.defaults,
    spec: { containers: [requesting(undefined)] },
  },
  {
    words: 'a Pod requesting 1 CPU, with no memory request',
    look: LOOK.defaults,
    spec: { containers: [requesting({ cpu: '1' })] },
  },
  {
    words: 'a Pod requesting 500m of CPU and 2Gi',
    spec: { containers: [requesting({ cpu: '500m', memory: '2Gi' })] },
  },
  {
    words: 'a Pod with two containers and no requests',
    look: LOOK.defaults,
    spec: { containers: [requesting(undefined), requesting(undefined)] },
  },
  {
    words: 'a Pod requesting 1 CPU and 1Gi, with limits of twice that',
    spec: {
      containers: [requesting(undefined, {
        resources: {
          requests: { cpu: '1', memory: '1Gi' },
          limits: { cpu: '2', memory: '2Gi' },
        },
      })],
    },
  },
  {
    words: 'a Pod requesting 1 CPU and 1Gi for its app, and 2 CPUs and 1Gi for '
      + 'each of two init containers',
    look: LOOK.total,
    spec: {
      initContainers: [requesting({ cpu: '2', memory: '1Gi' }),
        requesting({ cpu: '2', memory: '1Gi' })],
    },
  },
  {
    words: 'a Pod requesting 1 CPU and 1Gi plus an overhead of 500m and 1Gi',
    look: LOOK.total,
    spec: { overhead: { cpu: '500m', memory: '1Gi' } },
  },
  {
    words: 'a Pod requesting 1 CPU and 1Gi, plus a sidecar without requests',
    look: LOOK.defaults,
    spec: {
      initContainers: [requesting(undefined, { restartPolicy: 'Always' })],
    },
  },
];

function holding(cpu: string, memory: string): NodeVariant {
  return {
    words: `holds a Pod requesting cpu=${cpu} and memory=${memory}`,
    there: booked(cpu, memory),
  };
}

const EXAMPLE: readonly NodeVariant[] = [
  holding('1', '1Gi'), { ...holding('0', '5Gi'), look: LOOK.zero },
  holding('2', '3Gi'),
];

const LOADS: readonly NodeVariant[] = [
  { words: 'is empty' },
  { words: 'is empty', has: { cpu: '2', memory: '16Gi' } },
  { words: 'is empty', has: { cpu: '3500m', memory: '6000Mi' } },
  {
    words: 'holds two Pods requesting 1 CPU and 1Gi each',
    there: [...booked('1', '1Gi'), ...booked('1', '1Gi')],
  },
  {
    words: 'holds a Pod without requests',
    look: LOOK.defaults,
    there: [{ spec: { containers: [requesting(undefined)] } }],
  },
  {
    words: 'holds a Succeeded Pod requesting 1 CPU and 1Gi',
    look: LOOK.counted,
    there: booked('1', '1Gi', { phase: 'Succeeded' }),
  },
  {
    words: 'holds a Failed Pod requesting 1 CPU and 1Gi',
    look: LOOK.counted,
    there: booked('1', '1Gi', { phase: 'Failed' }),
  },
  {
    words: 'holds a terminating Pod requesting 1 CPU and 1Gi',
    look: LOOK.counted,
    there: booked('1', '1Gi',
      { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }),
  },
  {
    words: 'holds a Pod, not yet bound, requesting 1 CPU and 1Gi',
    look: LOOK.counted,
    there: booked('1', '1Gi', { phase: 'Pending', isChosen: true }),
  },
  {
    words: 'holds a Pod in another namespace requesting 1 CPU and 1Gi',
    look: LOOK.counted,
    there: booked('1', '1Gi', { metadata: { namespace: 'other' } }),
  },
  { ...holding('3500m', '0'), look: LOOK.negative },
];

// The next two lists are not combined with the others, to keep the number of
// distinct outputs low.

const RARE_SIZES: readonly PodVariant[] = [
  SIZES[0]!,
  {
    words: 'a Pod requesting 0 CPU and 0 memory, with an init container that '
      + 'has no requests',
    look: LOOK.defaults,
    spec: {
      containers: [requesting({ cpu: '0', memory: '0' })],
      initContainers: [requesting(undefined)],
    },
  },
  {
    words: 'a Pod requesting 10m of CPU and 16Mi',
    look: LOOK.small,
    spec: { containers: [requesting({ cpu: '10m', memory: '16Mi' })] },
  },
];

const RARE_LOADS: readonly NodeVariant[] = [
  {
    ...holding('70', '70Gi'), has: { cpu: '100', memory: '100Gi' },
    look: LOOK.float,
  },
  {
    words: 'holds a Pod requesting 1 CPU and 1Gi for its app, and 2 CPUs and '
      + '4Gi for an init container',
    look: LOOK.total,
    there: [{
      spec: { initContainers: [requesting({ cpu: '2', memory: '4Gi' })] },
    }],
  },
  {
    words: 'holds a Pod db-0 requesting 1 CPU and 1Gi',
    there: booked('1', '1Gi', { metadata: { name: 'db-0' } }),
  },
  {
    words: 'holds a Pod db-0 that was recreated since the previous call, and '
      + 'now requests 2 CPUs and 3Gi',
    look: LOOK.recreated,
    there: booked('2', '3Gi', { metadata: { name: 'db-0' } }),
  },
];

// ---- TaintToleration ----

function soft(key: string): v1.Taint {
  return { key, value: 'yes', effect: 'PreferNoSchedule' };
}
const DB = { key: 'db', value: 'yes', effect: 'NoSchedule' } as const;

function tolerating(
  words: string, ...all: readonly v1.Toleration[]
): PodVariant {
  return {
    words: `a Pod that tolerates ${words}`, look: LOOK.tolerated,
    spec: { tolerations: all },
  };
}

const TOLERATIONS: readonly PodVariant[] = [
  { words: 'a Pod without tolerations' },
  tolerating('old=yes:PreferNoSchedule', soft('old')),
  tolerating('the key old with any value and effect',
    { key: 'old', operator: 'Exists' }),
  tolerating('old=no', { key: 'old', value: 'no' }),
  tolerating('old=yes:NoSchedule', { ...soft('old'), effect: 'NoSchedule' }),
  tolerating('db=yes:NoSchedule', DB),
  tolerating('every taint', { operator: 'Exists' }),
];

const NO_TAINT: NodeVariant = { words: 'has no taints' };
const TAINTS: readonly NodeVariant[] = [
  { words: 'has the soft taint old=yes', taints: [soft('old')] },
  {
    words: 'has the soft taints old=yes and slow=yes',
    taints: [soft('old'), soft('slow')],
  },
  {
    words: 'has the soft taints old=yes, slow=yes and far=yes',
    taints: [soft('old'), soft('slow'), soft('far')],
  },
  { words: 'has the taint db=yes:NoSchedule', taints: [DB] },
];

// ---- NodeAffinity ----

function preferring(
  words: string, ...terms: readonly (readonly [number, string, string])[]
): PodVariant {
  return {
    words: `a Pod that prefers ${words}`,
    spec: {
      affinity: {
        nodeAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution:
            terms.map(([weight, key, value]) => ({
              weight, preference: {
                matchExpressions: [{ key, operator: 'In', values: [value] }],
              },
            })),
        },
      },
    },
  };
}

const PREFERENCES: readonly PodVariant[] = [
  preferring('disk=fast (weight 10)', [10, 'disk', 'fast']),
  preferring('disk=fast (weight 60) and zone=b (weight 30)',
    [60, 'disk', 'fast'], [30, 'zone', 'b']),
  preferring('zone=c (weight 10)', [10, 'zone', 'c']),
  { words: 'a Pod without preferences' },
];

/** In floating point, 29 / 100 * 100 is just under 29. */
const INEXACT: PodVariant = {
  ...preferring('disk=fast (weight 29) and zone=b (weight 71)',
    [29, 'disk', 'fast'], [71, 'zone', 'b']),
  look: LOOK.float,
};

const NO_LABEL: NodeVariant = { words: 'has no labels' };
const LABELS: readonly NodeVariant[] = [
  { words: 'is labeled disk=fast', labels: { disk: 'fast' } },
  { words: 'is labeled zone=b', labels: { zone: 'b' } },
  {
    words: 'is labeled disk=fast,zone=b', labels: { disk: 'fast', zone: 'b' },
  },
];

// ---- all groups ----

function times(count: number, way: NodeVariant): readonly NodeVariant[] {
  return Array.from({ length: count }, () => way);
}

export const GROUPS: readonly CaseGroup[] = deepFreeze([
  {
    plugin: 'NodeResourcesFit', pods: SIZES, plain: EXAMPLE, nodes: LOADS,
    most: 2,
  },
  {
    plugin: 'NodeResourcesFit', pods: RARE_SIZES, plain: EXAMPLE,
    nodes: RARE_LOADS, most: 1,
  },
  {
    plugin: 'TaintToleration', pods: TOLERATIONS, plain: times(3, NO_TAINT),
    nodes: TAINTS, most: 3,
  },
  {
    plugin: 'NodeAffinity', pods: PREFERENCES, plain: times(3, NO_LABEL),
    nodes: LABELS, most: 3,
  },
  // In the next two groups of test cases, every node has a PreferNoSchedule
  // taint or a preferred label. That exposes code that normalizes from the
  // lowest count instead of from 0.
  {
    plugin: 'TaintToleration', pods: TOLERATIONS, plain: times(3, TAINTS[0]!),
    nodes: TAINTS, most: 1,
  },
  {
    plugin: 'NodeAffinity', pods: PREFERENCES, plain: times(3, LABELS[1]!),
    nodes: LABELS, most: 2,
  },
  {
    plugin: 'NodeAffinity', pods: [INEXACT],
    plain: [LABELS[0]!, LABELS[2]!, NO_LABEL], nodes: [], most: 1,
  },
  { ...SPREAD, plain: times(3, ONE_SIBLING), most: 2 },
  { ...SPREAD, plain: times(2, ONE_SIBLING), most: 2 },
  { ...SPREAD, plain: times(6, ONE_SIBLING), most: 2 },
]);
