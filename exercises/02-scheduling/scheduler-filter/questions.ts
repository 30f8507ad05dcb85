// The Pods and nodes that your filter is asked about without a cluster. A plain
// Pod fits a plain node; the others differ from these in up to three fields.

import type { v1 } from '#engine';
import { combinations } from '#kit';
import { REASON } from './contract.ts';
import type { NodeInfo } from './contract.ts';
import {
  asking, FIELDS, PLAIN_THERE, REQUESTS, TOO_BIG,
} from './differences.ts';
import type { Difference } from './differences.ts';

export interface Question {
  readonly pod: v1.Pod;
  readonly on: NodeInfo;
  readonly differences: readonly Difference[];
}

/** Two filters can speak against one Pod, or one field make up for another. */
const MOST = 2;

/** In the same order each time, the smallest first. The second half is about
 *  Pods that are too big whatever else they are: a filter that says yes early,
 *  or gives a later reason first, shows there. */
export function* questions(): Generator<Question> {
  let number = 0;
  const [, ...others] = FIELDS;
  for (const differences of [
    ...combinations(FIELDS, MOST),
    ...[...combinations(others, MOST)].map((each) => [TOO_BIG, ...each]),
  ]) {
    number += 1;
    yield {
      pod: podOf(differences, number), on: nodeOf(differences, number),
      differences,
    };
  }
}

function podOf(differences: readonly Difference[], number: number): v1.Pod {
  const spec: v1.PodSpec = Object.assign({ containers: [asking({ cpu: '1' })] },
    ...differences.map(({ pod }) => pod));
  const ports = differences.flatMap((each) => each.ports ?? []);
  const [first, ...others] = spec.containers;
  return {
    apiVersion: 'v1', kind: 'Pod', metadata: metadataOf(`pod-${number}`),
    spec: ports.length === 0 ? spec
      : { ...spec, containers: [{ ...first!, ports }, ...others] },
    status: { phase: 'Pending' },
  };
}

function nodeOf(differences: readonly Difference[], number: number): NodeInfo {
  const name = `node-${number}`;
  const allocatable = Object.assign(
    { cpu: '4', memory: '8Gi', pods: '110', 'example.com/gpu': '1' },
    ...differences.map(({ has }) => has),
  );
  const node = {
    apiVersion: 'v1', kind: 'Node',
    metadata: { ...metadataOf(name), labels: { disk: 'fast', zone: 'a' } },
    spec: Object.assign({}, ...differences.map((each) => each.node)),
    status: { allocatable },
  };
  const { isChosen, phase = 'Running', ...metadata }: Difference['state'] & {} =
    Object.assign({}, ...differences.map(({ state }) => state));
  const there = differences.find((each) => each.there)?.there ?? PLAIN_THERE;
  const pods = there.map((spec, i) => ({
    apiVersion: 'v1', kind: 'Pod',
    metadata: { ...metadataOf(`there-${number}-${i}`), ...metadata },
    spec: isChosen ? spec : { ...spec, nodeName: name },
    status: { phase: isChosen ? 'Pending' : phase },
  } as const));
  return { node, pods };
}

/** Each has a name of its own: what a filter remembers of one object says
 *  nothing of the next. */
function metadataOf(name: string): v1.Pod['metadata'] {
  return {
    name, namespace: 'default', uid: name, resourceVersion: '1', generation: 1,
    creationTimestamp: '2026-01-01T00:00:00Z',
  };
}

/** 'a Pod (host port 53) on a node (cordoned)'. What is plain is named only if
 *  one of these answers is about it. */
export function wordsOf(
  { differences }: Question, answers: readonly string[] = [],
): string {
  const isNamed = (phrase: string): boolean =>
    answers.some((answer) => answer.includes(phrase));
  const isAboutCpu = isNamed(REASON.insufficient('cpu'));
  const isAboutPorts = isNamed(REASON.portTaken);
  const wordsWith = (...keys: readonly (keyof Difference)[]): string[] =>
    differences.filter((each) => keys.some((key) => each[key] !== undefined))
      .map(({ words }) => words);
  const pod = wordsWith('pod', 'ports');
  const isPlain = !differences.some((each) => REQUESTS.includes(each));
  if (isAboutCpu && isPlain) pod.unshift('1 cpu');
  const there = wordsWith('there');
  const states = wordsWith('state');
  const isThere = isAboutCpu || isAboutPorts || isNamed(REASON.tooManyPods);
  if (there.length === 0 && (isThere || states.length > 0)) {
    there.push(`there: a Pod${isAboutCpu ? ' of 3 cpu' : ''}${
      isAboutPorts ? ' with host port 8080' : ''}`);
  }
  const node = [
    ...isAboutCpu ? ['4 cpu'] : [], ...wordsWith('node', 'has'), ...there,
    ...states,
  ];
  return `${described('Pod', pod)} on ${described('node', node)}`;
}

function described(what: string, words: readonly string[]): string {
  return words.length === 0 ? `a plain ${what}` : `a ${what} (${
    words.join(', ')})`;
}
