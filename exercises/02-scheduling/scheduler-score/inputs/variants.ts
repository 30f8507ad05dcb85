// The variants of Pods and nodes that the test cases combine. They cover the
// values on which each of the four scores could go wrong.

import type { v1 } from '#engine';
import { deepFreeze } from '#kit';
import type { Plugin } from '../model.ts';

export interface PodVariant {
  /** Describes the Pod in a failure message, if it is the one being scored. */
  readonly words?: string;
  readonly spec?: Partial<v1.PodSpec>;
  readonly metadata?: Partial<v1.Pod['metadata']>;
  readonly phase?: v1.PodStatus['phase'];
  /** True for a Pod that was assigned to the node but is not bound yet. */
  readonly isChosen?: boolean;
}
export interface NodeVariant {
  /** The description that follows the node's name in a failure message. */
  readonly words: string;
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
  { words: 'a Pod of 1 cpu and 1Gi' },
  {
    words: 'a Pod without requests',
    spec: { containers: [requesting(undefined)] },
  },
  {
    words: 'a Pod of 1 cpu that says nothing of memory',
    spec: { containers: [requesting({ cpu: '1' })] },
  },
  {
    words: 'a Pod of 500m cpu and 2Gi',
    spec: { containers: [requesting({ cpu: '500m', memory: '2Gi' })] },
  },
  {
    words: 'a Pod of two containers without requests',
    spec: { containers: [requesting(undefined), requesting(undefined)] },
  },
  {
    words: 'a Pod of 1 cpu and 1Gi, with limits of 2 cpu and 2Gi',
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
    words: 'a Pod of 1 cpu and 1Gi, before that two init containers of 2 cpu '
      + 'and 1Gi each',
    spec: {
      initContainers: [requesting({ cpu: '2', memory: '1Gi' }),
        requesting({ cpu: '2', memory: '1Gi' })],
    },
  },
  {
    words: 'a Pod of 1 cpu and 1Gi with an overhead of 500m cpu and 1Gi',
    spec: { overhead: { cpu: '500m', memory: '1Gi' } },
  },
  {
    words: 'a Pod of 1 cpu and 1Gi beside a sidecar without requests',
    spec: {
      initContainers: [requesting(undefined, { restartPolicy: 'Always' })],
    },
  },
];

const EXAMPLE: readonly NodeVariant[] = [
  { words: 'has 1 cpu and 1Gi booked', there: booked('1', '1Gi') },
  { words: 'has 5Gi booked', there: booked('0', '5Gi') },
  { words: 'has 2 cpu and 3Gi booked', there: booked('2', '3Gi') },
];

const LOADS: readonly NodeVariant[] = [
  { words: 'is empty' },
  {
    words: 'is empty and has only 2 cpu, but 16Gi',
    has: { cpu: '2', memory: '16Gi' },
  },
  {
    words: 'is empty and has only 3500m cpu and 6000Mi',
    has: { cpu: '3500m', memory: '6000Mi' },
  },
  {
    words: 'has two Pods of 1 cpu and 1Gi each',
    there: [...booked('1', '1Gi'), ...booked('1', '1Gi')],
  },
  {
    words: 'has a Pod without requests',
    there: [{ spec: { containers: [requesting(undefined)] } }],
  },
  {
    words: 'has a Pod of 1 cpu and 1Gi that has Succeeded',
    there: booked('1', '1Gi', { phase: 'Succeeded' }),
  },
  {
    words: 'has a Pod of 1 cpu and 1Gi that has Failed',
    there: booked('1', '1Gi', { phase: 'Failed' }),
  },
  {
    words: 'has a Pod of 1 cpu and 1Gi that is being deleted',
    there: booked('1', '1Gi',
      { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }),
  },
  {
    words: 'has a Pod of 1 cpu and 1Gi chosen for it',
    there: booked('1', '1Gi', { phase: 'Pending', isChosen: true }),
  },
  {
    words: 'has a Pod of 1 cpu and 1Gi from another namespace',
    there: booked('1', '1Gi', { metadata: { namespace: 'other' } }),
  },
  { words: 'has 3500m cpu booked', there: booked('3500m', '0') },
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
    words: `a Pod that tolerates ${words}`, spec: { tolerations: all },
  };
}

const TOLERATIONS: readonly PodVariant[] = [
  { words: 'a Pod without tolerations' },
  tolerating('old=yes:PreferNoSchedule', soft('old')),
  tolerating('old, any value and effect', { key: 'old', operator: 'Exists' }),
  tolerating('old=no', { key: 'old', value: 'no' }),
  tolerating('old=yes:NoSchedule', { ...soft('old'), effect: 'NoSchedule' }),
  tolerating('db=yes:NoSchedule', DB),
  tolerating('everything', { operator: 'Exists' }),
];

const NO_TAINT: NodeVariant = { words: 'has no taint' };
const TAINTS: readonly NodeVariant[] = [
  { words: 'has old=yes:PreferNoSchedule', taints: [soft('old')] },
  {
    words: 'has old=yes and slow=yes, both PreferNoSchedule',
    taints: [soft('old'), soft('slow')],
  },
  {
    words: 'has old=yes, slow=yes and far=yes, all PreferNoSchedule',
    taints: [soft('old'), soft('slow'), soft('far')],
  },
  { words: 'has db=yes:NoSchedule', taints: [DB] },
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
  { words: 'a Pod without wishes' },
];

const NO_LABEL: NodeVariant = { words: 'has no such label' };
const LABELS: readonly NodeVariant[] = [
  { words: 'has disk=fast', labels: { disk: 'fast' } },
  { words: 'has zone=b', labels: { zone: 'b' } },
  {
    words: 'has disk=fast and zone=b', labels: { disk: 'fast', zone: 'b' },
  },
];

// ---- PodTopologySpread ----

function ownedBy(
  name: string, { kind = 'ReplicaSet', namespace = 'default' } = {},
): Pick<PodVariant, 'metadata'> {
  return {
    metadata: {
      namespace, labels: { app: 'web' },
      ownerReferences: [{
        apiVersion: 'apps/v1', kind, name, uid: `${namespace} ${kind} ${name}`,
        controller: true,
      }],
    },
  };
}
const SIBLING = ownedBy('web');
const TERMINATING: PodVariant = {
  metadata: {
    ...SIBLING.metadata, deletionTimestamp: '2026-01-01T00:00:00Z',
  },
};
const BARE: PodVariant = { metadata: { labels: { app: 'web' } } };
/** A replica of `web` whose first owner reference is not its controller. */
const SHARED: PodVariant = {
  metadata: {
    ...SIBLING.metadata,
    ownerReferences: [
      { apiVersion: 'v1', kind: 'ConfigMap', name: 'plan', uid: 'plan' },
      ...SIBLING.metadata!.ownerReferences!,
    ],
  },
};

const OWNERS: readonly PodVariant[] = [
  { words: 'a Pod of the ReplicaSet web', ...SIBLING },
  { words: 'a Pod without a controller', ...BARE },
  { words: 'a Pod of web whose first owner is a ConfigMap', ...SHARED },
];

const ONE_SIBLING: NodeVariant =
  { words: 'has 1 Pod of web', there: [SIBLING] };
const SIBLINGS: readonly NodeVariant[] = [
  { words: 'is empty' },
  { words: 'has 2 Pods of web', there: [SIBLING, SIBLING] },
  {
    words: 'has 4 Pods of web', there: [SIBLING, SIBLING, SIBLING, SIBLING],
  },
  {
    words: 'has 1 Pod of web and 2 of the ReplicaSet api',
    there: [SIBLING, ownedBy('api'), ownedBy('api')],
  },
  {
    words: 'has 1 Pod of web, and 1 of the StatefulSet web',
    there: [SIBLING, ownedBy('web', { kind: 'StatefulSet' })],
  },
  {
    words: 'has 1 Pod of web, and 1 of another web in the namespace other',
    there: [SIBLING, ownedBy('web', { namespace: 'other' })],
  },
  { words: 'has 2 Pods without a controller', there: [BARE, BARE] },
  {
    words: 'has 1 Pod of web whose first owner is a ConfigMap', there: [SHARED],
  },
  {
    words: 'has 1 Pod of web, and 1 that is being deleted',
    there: [SIBLING, TERMINATING],
  },
  {
    words: 'has 1 Pod of web, and 1 that has Failed',
    there: [SIBLING, { ...SIBLING, phase: 'Failed' }],
  },
  {
    words: 'has 1 Pod of web, and 1 chosen for it',
    there: [SIBLING, { ...SIBLING, phase: 'Pending', isChosen: true }],
  },
];

const SPREAD = {
  plugin: 'PodTopologySpread', pods: OWNERS, nodes: SIBLINGS,
} as const;

function times(count: number, way: NodeVariant): readonly NodeVariant[] {
  return Array.from({ length: count }, () => way);
}

export const GROUPS: readonly CaseGroup[] = deepFreeze([
  {
    plugin: 'NodeResourcesFit', pods: SIZES, plain: EXAMPLE, nodes: LOADS,
    most: 2,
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
  { ...SPREAD, plain: times(3, ONE_SIBLING), most: 2 },
  { ...SPREAD, plain: times(2, ONE_SIBLING), most: 2 },
  { ...SPREAD, plain: times(6, ONE_SIBLING), most: 2 },
]);
