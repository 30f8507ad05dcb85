// Implements the filter as a table of predicates, each with its rejection
// reason, in the order that the exercise specifies.

import type { v1 } from '#engine';
import {
  allocatable, findUntolerated, fitsNode, hostPorts, isFinished, podRequests,
  portsClash,
} from '#engine';
import { REASON } from '../../contract.ts';
import type { Filter, NodeInfo } from '../../contract.ts';

type Predicate = (pod: v1.Pod, on: NodeInfo) => boolean;

const CORDON: v1.Taint =
  { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

const FILTERS: readonly (readonly [string, Predicate])[] = [
  [REASON.cordoned, ({ spec }, { node }) => node.spec.unschedulable === true
    && findUntolerated([CORDON], spec.tolerations, ['NoSchedule']) === CORDON],
  [REASON.tainted, ({ spec }, { node }) => findUntolerated(
    node.spec.taints, spec.tolerations, ['NoSchedule', 'NoExecute'],
  ) !== undefined],
  [REASON.mismatch, (pod, { node }) => !fitsNode(pod, node)],
  [REASON.portTaken, (pod, { pods }) => pods.flatMap(hostPorts)
    .some((taken) => hostPorts(pod).some((port) => portsClash(port, taken)))],
  [REASON.tooManyPods, (_pod, { node, pods }) =>
    (allocatable(node)['pods'] ?? 0) < 1000 * (pods.length + 1)],
  ...['cpu', 'memory', 'ephemeral-storage'].map((name) =>
    [REASON.insufficient(name), (pod: v1.Pod, on: NodeInfo) =>
      lacks(name, pod, on)] as const),
];

function lacks(name: string, pod: v1.Pod, { node, pods }: NodeInfo): boolean {
  const amounts = [pod, ...pods].map((each) => podRequests(each)[name] ?? 0);
  return amounts[0]! > 0 && amounts.reduce((sum, each) => sum + each, 0)
    > (allocatable(node)[name] ?? 0);
}

export const filter: Filter = (pod, { node, pods }) => {
  const on = { node, pods: pods.filter((each) => !isFinished(each)) };
  const found = FILTERS.find(([, isAgainst]) => isAgainst(pod, on));
  if (found !== undefined) return found[0];
  const other = Object.keys(podRequests(pod)).find((name) =>
    lacks(name, pod, on));
  return other === undefined ? undefined : REASON.insufficient(other);
};
