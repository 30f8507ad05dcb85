// The inputs for testing `scores` without a cluster. Each tests one of the four
// plugins, on a few nodes that differ in what matters to that plugin.

import { findUntolerated } from '#engine';
import type { NodeName, v1 } from '#engine';
import { combinations } from '#kit';
import type { NodeInfo } from './contract.ts';
import type { Plugin } from './model.ts';
import { GROUPS } from './inputs/variants.ts';
import type { CaseGroup, NodeVariant, PodVariant } from './inputs/variants.ts';

export interface Input {
  readonly plugin: Plugin;
  readonly pod: v1.Pod;
  readonly feasible: readonly NodeInfo[];
  readonly podVariant: PodVariant;
  readonly nodeVariants: readonly NodeVariant[];
  /** True for the repeat of the first test case, which runs last to check that
   *  `scores` returns the same result again. */
  readonly isAgain: boolean;
}

/** All inputs in a fixed order, simplest first for each plugin. The first input
 *  is repeated at the end and must give the same result. */
export function* inputs(): Generator<Input> {
  let number = 0;
  for (const group of [...GROUPS, { ...GROUPS[0]!, most: 0 }]) {
    for (const variants of combinations(listsOf(group), group.most)) {
      const input = inputOf(group, variants, number);
      if (!isFeasible(input)) continue;
      number += 1;
      yield input;
    }
  }
}

type Chosen = { readonly pod: PodVariant }
  | { readonly at: number; readonly node: NodeVariant };

/** Returns the lists of variants that test cases are combined from: one for the
 *  Pod, and one for each node that varies. */
function listsOf({ pods, nodes, most }: CaseGroup): Chosen[][] {
  return [
    pods.slice(1).map((pod) => ({ pod })),
    ...Array.from({ length: most }, (_, at) =>
      nodes.map((node) => ({ at, node }))),
  ];
}

function inputOf(
  { plugin, pods, plain, most }: CaseGroup,
  variants: readonly Chosen[],
  number: number,
): Input {
  let [podVariant] = pods as readonly [PodVariant];
  const nodeVariants = [...plain];
  for (const variant of variants) {
    if ('pod' in variant) podVariant = variant.pod;
    else nodeVariants[variant.at] = variant.node;
  }
  return {
    plugin, podVariant, nodeVariants, isAgain: most === 0,
    pod: podOf(`pod-${number}`, podVariant, number),
    feasible: nodeVariants.map((variant, i) =>
      nodeOf(`node-${i + 1}`, variant, number)),
  };
}

/** Whether all nodes pass the filter, as they do whenever `scores` is
 *  called. */
function isFeasible({ pod, feasible }: Input): boolean {
  return feasible.every(({ node: { spec: { taints } } }) =>
    findUntolerated(taints, pod.spec.tolerations, ['NoSchedule'])
      === undefined);
}

const CONTAINER: v1.Container =
  { name: 'main', resources: { requests: { cpu: '1', memory: '1Gi' } } };

function podOf(
  name: string, { spec, metadata, phase = 'Pending' }: PodVariant,
  number: number,
): v1.Pod {
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      ...metadataOf(name, number), namespace: 'default', ...metadata,
    },
    spec: { containers: [CONTAINER], ...spec }, status: { phase },
  };
}

const ALLOCATABLE = { cpu: '4', memory: '8Gi', pods: '110' } as const;
/** More than any of the test nodes has allocatable. */
const CAPACITY = { cpu: '128', memory: '128Gi', pods: '110' } as const;

function nodeOf(
  name: NodeName, { has, labels, taints, there = [] }: NodeVariant,
  number: number,
): NodeInfo {
  return {
    node: {
      apiVersion: 'v1', kind: 'Node',
      metadata: { ...metadataOf(name, number), labels: { ...labels } },
      spec: taints === undefined ? {} : { taints },
      status: { allocatable: { ...ALLOCATABLE, ...has }, capacity: CAPACITY },
    },
    pods: there.map((variant, i) => {
      const pod = podOf(`there-${number}-${name}-${i}`,
        { phase: 'Running', ...variant }, number);
      return variant.isChosen ? pod
        : { ...pod, spec: { ...pod.spec, nodeName: name } };
    }),
  };
}

/** UIDs are unique, so code that caches by UID does not mix up test cases. */
function metadataOf(name: string, number: number): v1.Node['metadata'] {
  return {
    name, uid: `${name} of case ${number}`, resourceVersion: `${number}`,
    generation: 1, creationTimestamp: '2026-01-01T00:00:00Z',
  };
}

/** Describes an input, such as 'a Pod without a controller, when node-1 is
 *  empty and each of the other 2 runs 1 web Pod'. */
export function describeInput({ podVariant, nodeVariants }: Input): string {
  const last = nodeVariants.at(-1)!.words;
  const others = nodeVariants.findLastIndex(({ words }) => words !== last) + 1;
  const same = nodeVariants.length - others;
  const places = nodeVariants.slice(0, same > 1 ? others : undefined)
    .map(({ words }, i) => `node-${i + 1} ${words}`);
  if (same > 1) {
    places.push(`each of the ${
      others === 0 ? `${same} nodes` : `other ${same}`} ${last}`);
  }
  const final = places.pop()!;
  return `${podVariant.words}, when ${
    places.map((place) => `${place}, `).join('')}${
    places.length > 0 ? 'and ' : ''}${final}`;
}

/** Describes the Pod and one node, such as 'a Pod without requests, on a node
 *  that has cpu=4 and memory=8Gi allocatable and is empty'. */
export function describeOneNode(
  { podVariant, nodeVariants }: Input, at: number,
): string {
  const { words, has } = nodeVariants[at]!;
  const { cpu, memory } = { ...ALLOCATABLE, ...has };
  return `${podVariant.words}, on a node that has cpu=${cpu} and memory=${
    memory} allocatable and ${words}`;
}
