// Finds Pods whose removal would let an unschedulable Pod fit: a single Pod if
// that is enough, and otherwise a minimal set.
// Upstream: no equivalent. Preemption does a similar search, but only among
// lower-priority Pods.

import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';
import type { Change } from './candidate-changes.ts';
import { distance, withOther } from './what-if.ts';
import type { WhatIf } from './what-if.ts';

/** The maximum number of Pods on other nodes to try removing. */
const ELSEWHERE_MAX = 200;

export function fewerPods(world: WhatIf): readonly Change[] {
  const before = distance(world);
  const without = (node: NodeInfo, pods: readonly PodInfo[]): WhatIf =>
    withOther(world, (other) => {
      for (const { uid } of pods) other.remove(uid);
    }, node);
  const helps = (node: NodeInfo, pods: readonly PodInfo[]): boolean =>
    distance(without(node, pods)) < before;
  const change = (node: NodeInfo, pods: readonly PodInfo[]): Change => ({
    kind: 'pods-gone', text: goneText(pods), world: without(node, pods),
    size: pods.length + shareOf(pods, node),
  });
  const { node } = world;
  const there = [...node.pods].toSorted((a, b) =>
    shareOf([a], node) - shareOf([b], node));
  const one = there.find((pod) => helps(node, [pod]));
  if (one !== undefined) return [change(node, [one])];
  if (helps(node, there)) {
    let gone: readonly PodInfo[] = there;
    for (const pod of there) {
      const fewer = gone.filter((each) => each !== pod);
      if (helps(node, fewer)) gone = fewer;
    }
    return [change(node, gone)];
  }
  // Topology spread and affinity also depend on the Pods on other nodes.
  const elsewhere = world.snapshot.nodes.filter((each) => each !== node)
    .flatMap((each) => Array.from(each.pods, (pod) => [each, pod] as const))
    .slice(0, ELSEWHERE_MAX)
    .find(([each, pod]) => helps(each, [pod]));
  return elsewhere === undefined ? [] : [change(elsewhere[0], [elsewhere[1]])];
}

/** Returns the fraction of the node's CPU that the Pods request. */
function shareOf(pods: readonly PodInfo[], node: NodeInfo): number {
  const cpu = pods.reduce((sum, { shape }) =>
    sum + shape.requests.milliCpu, 0);
  return cpu / (node.allocatable.milliCpu + 1);
}

function goneText(pods: readonly PodInfo[]): string {
  const names = pods.map(({ pod }) => pod.metadata.name);
  const last = names.pop();
  return names.length === 0 ? `${last} were gone`
    : `${names.join(', ')} and ${last} were gone`;
}
