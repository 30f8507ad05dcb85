// The inputs for testing `scores` without a cluster. Each tests one of the four
// plugins, on a few nodes that differ in what matters to that plugin.

import { findUntolerated } from '#engine';
import type { NodeName, v1 } from '#engine';
import { combinations } from '#kit';
import type { NodeInfo } from './contract.ts';
import type { Plugin } from './model.ts';
import { TOPICS } from './inputs/variants.ts';
import type { NodeWay, PodWay, Topic } from './inputs/variants.ts';

export interface Question {
  readonly plugin: Plugin;
  readonly pod: v1.Pod;
  readonly feasible: readonly NodeInfo[];
  readonly podWay: PodWay;
  readonly nodeWays: readonly NodeWay[];
  /** True for the repetition of the first input. */
  readonly isAgain: boolean;
}

/** All inputs in a fixed order, simplest first for each plugin. The first input
 *  is repeated at the end and must give the same result. */
export function* questions(): Generator<Question> {
  let number = 0;
  for (const topic of [...TOPICS, { ...TOPICS[0]!, most: 0 }]) {
    for (const ways of combinations(listsOf(topic), topic.most)) {
      const question = questionOf(topic, ways, number);
      if (!isFeasible(question)) continue;
      number += 1;
      yield question;
    }
  }
}

type Chosen = { readonly pod: PodWay }
  | { readonly at: number; readonly node: NodeWay };

/** The variants to combine: one list for the Pod, and one per node that
 *  varies. */
function listsOf({ pods, nodes, most }: Topic): readonly (readonly Chosen[])[] {
  return [
    pods.slice(1).map((pod) => ({ pod })),
    ...Array.from({ length: most }, (_, at) =>
      nodes.map((node) => ({ at, node }))),
  ];
}

function questionOf(
  { plugin, pods, plain, most }: Topic,
  ways: readonly Chosen[],
  number: number,
): Question {
  let [podWay] = pods as readonly [PodWay];
  const nodeWays = [...plain];
  for (const way of ways) {
    if ('pod' in way) podWay = way.pod;
    else nodeWays[way.at] = way.node;
  }
  return {
    plugin, podWay, nodeWays, isAgain: most === 0,
    pod: podOf(`pod-${number}`, podWay, number),
    feasible: nodeWays.map((way, i) => nodeOf(`node-${i + 1}`, way, number)),
  };
}

/** Whether all nodes pass the filter, as they do whenever `scores` is
 *  called. */
function isFeasible({ pod, feasible }: Question): boolean {
  return feasible.every(({ node: { spec: { taints } } }) =>
    findUntolerated(taints, pod.spec.tolerations, ['NoSchedule'])
      === undefined);
}

const ASKS: v1.Container =
  { name: 'main', resources: { requests: { cpu: '1', memory: '1Gi' } } };

function podOf(
  name: string, { spec, metadata, phase = 'Pending' }: PodWay, number: number,
): v1.Pod {
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      ...metadataOf(name, number), namespace: 'default', ...metadata,
    },
    spec: { containers: [ASKS], ...spec }, status: { phase },
  };
}

function nodeOf(
  name: NodeName, { has, labels, taints, there = [] }: NodeWay, number: number,
): NodeInfo {
  return {
    node: {
      apiVersion: 'v1', kind: 'Node',
      metadata: { ...metadataOf(name, number), labels: { ...labels } },
      spec: taints === undefined ? {} : { taints },
      status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110', ...has } },
    },
    pods: there.map((way, i) => {
      const pod =
        podOf(`there-${name}-${i}`, { phase: 'Running', ...way }, number);
      return way.isChosen ? pod
        : { ...pod, spec: { ...pod.spec, nodeName: name } };
    }),
  };
}

/** UIDs are unique, so code that caches by UID does not mix up test cases. */
function metadataOf(name: string, number: number): v1.Node['metadata'] {
  return {
    name, uid: `${name} of question ${number}`, resourceVersion: `${number}`,
    generation: 1, creationTimestamp: '2026-01-01T00:00:00Z',
  };
}

/** Describes an input, such as 'a Pod without a controller: node-1 is empty,
 *  each of 2 others has …'. */
export function wordsOf({ plugin, podWay, nodeWays }: Question): string {
  const where =
    plugin === 'NodeResourcesFit' ? ' on nodes of 4 cpu and 8Gi' : '';
  const last = nodeWays.at(-1)!.words;
  const others = nodeWays.findLastIndex(({ words }) => words !== last) + 1;
  const isShort = nodeWays.length - others > 1;
  const places = nodeWays.slice(0, isShort ? others : undefined)
    .map(({ words }, i) => `node-${i + 1} ${words}`);
  if (isShort) {
    places.push(`each of ${nodeWays.length - others} ${
      others === 0 ? 'nodes' : 'others'} ${last}`);
  }
  return `${podWay.words}${where}: ${places.join(', ')}`;
}
