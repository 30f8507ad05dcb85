// The inputs for testing `filter` without a cluster. They start from a baseline
// Pod that fits a baseline node, and each input changes up to three fields of
// the Pod or node. For each field, a list holds the values that a filter could
// get wrong.

import type { v1 } from '#engine';
import { combinations, deepFreeze } from '#kit';
import type { NodeInfo } from './contract.ts';
import { SPECIAL_CASES } from './inputs/special-cases.ts';
import type { SpecialCase } from './inputs/special-cases.ts';
import { labelsText } from './messages.ts';

export interface Difference {
  /** Completes "a Pod that" or "a node that" in a failure message. */
  readonly words: string;
  readonly pod?: Partial<v1.PodSpec>;
  /** The ports of the Pod's first container. */
  readonly ports?: readonly v1.ContainerPort[];
  readonly node?: Partial<v1.NodeSpec>;
  /** Overrides the node's allocatable resources. */
  readonly has?: Amounts;
  /** The Pods that are already assigned to the node. */
  readonly there?: readonly v1.PodSpec[];
  /** The state of all Pods that are already assigned to the node. */
  readonly state?: {
    readonly namespace?: string;
    readonly phase?: 'Pending' | 'Running' | 'Succeeded' | 'Failed';
    readonly deletionTimestamp?: string;
    readonly isChosen?: true;
  };
  /** The Pod on the node has the same name as the Pod being scheduled. */
  readonly isNamesake?: true;
  /** All cases that set this get versions of the same node, with one UID. */
  readonly isResized?: true;
}
type Amounts = Readonly<Record<string, string>>;

function requesting(
  requests: Amounts, more: Partial<v1.Container> = {},
): v1.Container {
  return { name: 'main', resources: { requests }, ...more };
}

function cpu(amount: string, more?: Partial<v1.Container>): v1.Container {
  return requesting({ cpu: amount }, more);
}

/** A Pod that does not fit: the default test node has 4 cpu, of which 3 are
 *  already requested. */
const TOO_BIG: Difference =
  { words: 'requests 2 CPUs', pod: { containers: [cpu('2')] } };

/** Variations of the test Pod's requests. By default it requests the 1 cpu left
 *  on the test node, which also has 8Gi of memory and one example.com/gpu. */
const REQUESTS: readonly Difference[] = [
  TOO_BIG,
  { words: 'has no requests', pod: { containers: [{ name: 'main' }] } },
  { words: 'requests 1500m of CPU', pod: { containers: [cpu('1500m')] } },
  {
    words: 'requests 4Gi of memory',
    pod: { containers: [requesting({ memory: '4Gi' })] },
  },
  {
    words: 'requests 500m of CPU and 9Gi of memory',
    pod: { containers: [requesting({ cpu: '500m', memory: '9Gi' })] },
  },
  {
    words: 'requests 1 example.com/gpu',
    pod: { containers: [requesting({ 'example.com/gpu': '1' })] },
  },
  {
    words: 'requests 1 example.com/fpga',
    pod: { containers: [requesting({ 'example.com/fpga': '1' })] },
  },
  {
    words: 'requests 1 CPU with a limit of 2',
    pod: {
      containers: [cpu('1', {
        resources: { requests: { cpu: '1' }, limits: { cpu: '2' } },
      })],
    },
  },
  {
    words: 'has two containers that request 750m of CPU each',
    pod: { containers: [cpu('750m'), cpu('750m', { name: 'second' })] },
  },
  {
    words: 'requests 1 CPU for its app and 2 for an init container',
    pod: { initContainers: [cpu('2', { name: 'init' })] },
  },
  {
    words: 'requests 1 CPU for its app and 1 for each of two init containers',
    pod: {
      initContainers: [cpu('1', { name: 'init-1' }),
        cpu('1', { name: 'init-2' })],
    },
  },
  {
    words: 'requests 500m of CPU for its app, 250m for a sidecar and 1 CPU '
      + 'for an init container that starts after the sidecar',
    pod: {
      containers: [cpu('500m')],
      initContainers: [cpu('250m', { name: 'beside', restartPolicy: 'Always' }),
        cpu('1', { name: 'init' })],
    },
  },
  {
    words: 'requests 1 CPU plus an overhead of 500m',
    pod: { overhead: { cpu: '500m' } },
  },
];

/** The test node's labels. */
const LABELS: Amounts = { disk: 'fast', zone: 'a', worker: '' };

function selecting(nodeSelector: Amounts): Difference {
  return {
    words: `has the nodeSelector ${labelsText(nodeSelector)}`,
    pod: { nodeSelector },
  };
}

const SELECTORS: readonly Difference[] = [
  selecting({ disk: 'fast' }), selecting({ disk: 'slow' }),
  selecting({ disk: 'fast', zone: 'b' }), selecting({ gpu: '' }),
  selecting({ worker: '' }),
];

type Term = readonly v1.NodeSelectorRequirement[];

function required(...terms: readonly Term[]): Partial<v1.PodSpec> {
  const nodeSelectorTerms = terms
    .map((matchExpressions) => ({ matchExpressions }));
  return {
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms },
      },
    },
  };
}
const IS_SLOW = { key: 'disk', operator: 'In', values: ['slow'] } as const;
const IS_FAST = { key: 'disk', operator: 'In', values: ['fast'] } as const;
const IS_IN_B = { key: 'zone', operator: 'In', values: ['b'] } as const;

const AFFINITIES: readonly Difference[] = [
  { words: 'requires disk in (slow)', pod: required([IS_SLOW]) },
  {
    words: 'requires either disk in (slow) or disk in (fast)',
    pod: required([IS_SLOW], [IS_FAST]),
  },
  {
    words: 'requires both disk in (fast) and zone in (b)',
    pod: required([IS_FAST, IS_IN_B]),
  },
  {
    words: 'prefers disk in (slow)',
    pod: {
      affinity: {
        nodeAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 1, preference: { matchExpressions: [IS_SLOW] } },
          ],
        },
      },
    },
  },
];

/** Sets `affinity` without `nodeAffinity`, which must not restrict the node. */
const POD_AFFINITY: Difference = {
  words: 'has an affinity without nodeAffinity',
  pod: {
    affinity: {
      podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] },
    },
  },
};

const DB = { key: 'dedicated', value: 'db', effect: 'NoSchedule' } as const;
const OLD = { key: 'old', effect: 'NoExecute' } as const;
const SOFT = { key: 'soft', effect: 'PreferNoSchedule' } as const;
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';

function tolerating(
  words: string, ...tolerations: readonly v1.Toleration[]
): Difference {
  return { words: `tolerates ${words}`, pod: { tolerations } };
}

const TOLERATIONS: readonly Difference[] = [
  tolerating('dedicated=db:NoSchedule', DB),
  tolerating('the key dedicated with any value and effect',
    { key: 'dedicated', operator: 'Exists' }),
  tolerating('dedicated=web:NoSchedule', { ...DB, value: 'web' }),
  tolerating('dedicated=db:NoExecute', { ...DB, effect: 'NoExecute' }),
  tolerating('old:NoExecute', OLD),
  tolerating('every taint', { operator: 'Exists' }),
  tolerating('old:NoExecute and dedicated=db:NoSchedule', OLD, DB),
  tolerating(`${UNSCHEDULABLE}:NoSchedule`,
    { key: UNSCHEDULABLE, operator: 'Exists', effect: 'NoSchedule' }),
];

const TAINTS: readonly Difference[] = [
  { words: 'has the taint dedicated=db:NoSchedule', node: { taints: [DB] } },
  { words: 'has the taint old:NoExecute', node: { taints: [OLD] } },
  { words: 'has the taint soft:PreferNoSchedule', node: { taints: [SOFT] } },
  {
    words: 'has the taints dedicated=db:NoSchedule and old:NoExecute',
    node: { taints: [DB, OLD] },
  },
];

const HTTP = { containerPort: 80, hostPort: 8080, protocol: 'TCP' } as const;
const DNS = { containerPort: 53, hostPort: 53, protocol: 'UDP' } as const;

const PORTS: readonly Difference[] = [
  { words: 'needs host port 8080', ports: [HTTP] },
  { words: 'needs host ports 53/UDP and 8080', ports: [DNS, HTTP] },
  { words: 'needs host port 8080/UDP', ports: [{ ...HTTP, protocol: 'UDP' }] },
  {
    words: 'needs host port 8080 on 10.0.0.1',
    ports: [{ ...HTTP, hostIP: '10.0.0.1' }],
  },
  { words: 'has containerPort 8080', ports: [{ containerPort: 8080 }] },
];

function there(words: string, ...specs: readonly v1.PodSpec[]): Difference {
  return { words: `holds ${words}`, there: specs };
}

/** The Pods on the baseline node. */
const BASELINE_PODS: readonly v1.PodSpec[] =
  [{ containers: [cpu('3', { ports: [HTTP] })] }];

const EXISTING_PODS: readonly Difference[] = [
  there('no Pods'),
  there('a Pod requesting 3500m of CPU', { containers: [cpu('3500m')] }),
  there('two Pods requesting 2 CPUs each', { containers: [cpu('2')] },
    { containers: [cpu('2')] }),
  there('a Pod requesting 5Gi of memory',
    { containers: [requesting({ memory: '5Gi' })] }),
  there('a Pod requesting 1 example.com/gpu',
    { containers: [requesting({ 'example.com/gpu': '1' })] }),
  there('a Pod with two containers requesting 2 CPUs each',
    { containers: [cpu('2'), cpu('2', { name: 'second' })] }),
  there('a Pod whose init container requests 3500m of CPU', {
    containers: [cpu('1')], initContainers: [cpu('3500m', { name: 'init' })],
  }),
  there('a Pod whose two init containers request 2 CPUs each', {
    containers: [cpu('1')],
    initContainers: [cpu('2', { name: 'init-1' }),
      cpu('2', { name: 'init-2' })],
  }),
  there('a Pod requesting 3 CPUs plus an overhead of 500m',
    { containers: [cpu('3')], overhead: { cpu: '500m' } }),
  there('a Pod with host ports 53/UDP and 8080',
    { containers: [cpu('1', { ports: [DNS, HTTP] })] }),
  there('two Pods, the last with host port 8080 in its second container',
    { containers: [cpu('1')] },
    { containers: [cpu('1'), cpu('0', { name: 'second', ports: [HTTP] })] }),
  there('a Pod whose sidecar has host port 8080', {
    containers: [cpu('1')],
    initContainers: [
      cpu('1', { name: 'beside', ports: [HTTP], restartPolicy: 'Always' }),
    ],
  }),
  there('a Pod with host port 8080 on 10.0.0.2',
    { containers: [cpu('1', { ports: [{ ...HTTP, hostIP: '10.0.0.2' }] })] }),
  there('a Pod with containerPort 8080',
    { containers: [cpu('1', { ports: [{ containerPort: 8080 }] })] }),
];

const STATES: readonly Difference[] = [
  { words: 'in another namespace', state: { namespace: 'other' } },
  { words: 'assigned but not yet bound', state: { isChosen: true } },
  { words: 'bound but not yet started', state: { phase: 'Pending' } },
  {
    words: 'terminating',
    state: { deletionTimestamp: '2026-01-01T00:00:00Z' },
  },
  { words: 'phase Succeeded', state: { phase: 'Succeeded' } },
  { words: 'phase Failed', state: { phase: 'Failed' } },
];

const SIZES: readonly Difference[] = [
  { words: 'allows 1 Pod', has: { pods: '1' } },
  { words: 'allows 2 Pods', has: { pods: '2' } },
];

const FIELDS: readonly (readonly Difference[])[] = deepFreeze([
  REQUESTS, PORTS, SELECTORS, [...AFFINITIES, POD_AFFINITY], TOLERATIONS,
  [{ words: 'is cordoned', node: { unschedulable: true } }], TAINTS, SIZES,
  EXISTING_PODS, STATES,
]);

export interface Input extends SpecialCase {
  readonly pod: v1.Pod;
  readonly on: NodeInfo;
}

/** How many fields a test case changes from the baseline Pod and node. Pairs
 *  matter because two filters can reject the same Pod, and one field can cancel
 *  out another. */
const MAX_DIFFERENCES = 2;

/** All inputs in a fixed order, simplest first. In the second half, the Pod is
 *  also too big for the baseline node. That exposes a filter that accepts a
 *  node too early or returns its reasons in the wrong order. */
export function* inputs(): Generator<Input> {
  let number = 0;
  const [, ...others] = FIELDS;
  const generated: readonly SpecialCase[] = [
    ...combinations(FIELDS, MAX_DIFFERENCES),
    ...[...combinations(others, MAX_DIFFERENCES)]
      .map((each) => [TOO_BIG, ...each]),
  ].map((differences) => ({ differences }));
  for (const { differences, look } of [...generated, ...SPECIAL_CASES]) {
    number += 1;
    yield {
      pod: podOf(differences, number), on: nodeOf(differences, number),
      differences, look,
    };
  }
}

function podOf(differences: readonly Difference[], number: number): v1.Pod {
  const spec: v1.PodSpec = Object.assign(
    { containers: [cpu('1')] }, ...differences.map(({ pod }) => pod));
  const ports = differences.flatMap((each) => each.ports ?? []);
  const [first, ...others] = spec.containers;
  return {
    apiVersion: 'v1', kind: 'Pod', metadata: metadataOf(`pod-${number}`),
    spec: ports.length === 0 ? spec
      : { ...spec, containers: [{ ...first!, ports }, ...others] },
    status: { phase: 'Pending' },
  };
}

/** More than is allocatable, as on a node that reserves some for the system. */
const CAPACITY: Amounts = { cpu: '5', memory: '10Gi' };

function nodeOf(differences: readonly Difference[], number: number): NodeInfo {
  const isResized = differences.some((each) => each.isResized);
  const name = isResized ? 'resized-node' : `node-${number}`;
  const namesake = differences.some((each) => each.isNamesake)
    ? { name: `pod-${number}` } : {};
  const allocatable = Object.assign(
    { cpu: '4', memory: '8Gi', pods: '110', 'example.com/gpu': '1' },
    ...differences.map(({ has }) => has),
  );
  const node = {
    apiVersion: 'v1', kind: 'Node',
    metadata: {
      ...metadataOf(name), labels: { ...LABELS }, resourceVersion: `${number}`,
    },
    spec: Object.assign({}, ...differences.map((each) => each.node)),
    status: { allocatable, capacity: { ...allocatable, ...CAPACITY } },
  };
  const { isChosen, phase = 'Running', ...metadata }: Difference['state'] & {} =
    Object.assign({}, ...differences.map(({ state }) => state));
  const there = differences.find((each) => each.there)?.there ?? BASELINE_PODS;
  const pods = there.map((spec, i) => ({
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      ...metadataOf(`there-${number}-${i}`), ...metadata, ...namesake,
    },
    spec: isChosen ? spec : { ...spec, nodeName: name },
    status: { phase: isChosen ? 'Pending' : phase },
  } as const));
  return { node, pods };
}

/** The UID follows the name, which differs between test cases, so a filter that
 *  caches results does not mix them up. */
function metadataOf(name: string): v1.Pod['metadata'] {
  return {
    name, namespace: 'default', uid: name, resourceVersion: '1', generation: 1,
    creationTimestamp: '2026-01-01T00:00:00Z',
  };
}
