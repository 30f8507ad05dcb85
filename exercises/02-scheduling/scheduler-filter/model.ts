// The reference implementation of the filter, which gives the reasons why
// kube-scheduler would reject a node. Later scheduler exercises use it to
// decide where a Pod fits.

import {
  allocatable, findUntolerated, fitsNode, hostPorts, isFinished, podRequests,
  portsClash, tolerates,
} from '#engine';
import type { Amounts, v1 } from '#engine';
import { REASON } from './contract.ts';
import type { NodeInfo } from './contract.ts';

/** The Pods' total requests per resource, in thousandths of a unit. The number
 *  of Pods is included as the resource 'pods'. */
export function bookedBy(pods: readonly v1.Pod[]): Amounts {
  const sums: Record<string, number> = { pods: pods.length * 1000 };
  for (const pod of pods) {
    const requests = podRequests(pod);
    for (const name in requests) {
      sums[name] = (sums[name] ?? 0) + requests[name]!;
    }
  }
  return sums;
}

export function isOff(pod: v1.Pod, node: v1.Node): boolean {
  const { tolerations = [] } = pod.spec;
  const effects = ['NoSchedule', 'NoExecute'];
  return isCordoned(pod, node)
    || findUntolerated(node.spec.taints, tolerations, effects) !== undefined;
}

const CORDON: v1.Taint =
  { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

function isCordoned({ spec: { tolerations } }: v1.Pod, node: v1.Node) {
  return node.spec.unschedulable === true
    && tolerations?.some((each) => tolerates(each, CORDON)) !== true;
}

/** The reasons from the first filter that rejects the node: a single reason, or
 *  one per missing resource. Empty if the Pod fits. */
export function reasonsAgainst(
  pod: v1.Pod,
  { node, pods }: NodeInfo,
): readonly string[] {
  if (isCordoned(pod, node)) return [REASON.cordoned];
  if (isOff(pod, node)) return [REASON.tainted];
  if (!fitsNode(pod, node)) return [REASON.mismatch];
  const there = pods.filter((other) => !isFinished(other));
  if (takesPortOf(pod, there)) return [REASON.portTaken];
  const has = allocatable(node);
  const booked = bookedBy(there);
  const wants: Amounts = { pods: 1000, ...podRequests(pod) };
  const missing = Object.keys(wants).filter((name) => wants[name]! > 0
    && (booked[name] ?? 0) + wants[name]! > (has[name] ?? 0));
  return missing.includes('pods')
    ? [REASON.tooManyPods] : missing.map(REASON.insufficient);
}

/** Whether the Pod requests a host port that one of the other Pods uses. */
export function takesPortOf(
  pod: v1.Pod, others: readonly v1.Pod[],
): boolean {
  const taken = others.flatMap(hostPorts);
  return hostPorts(pod).some((port) =>
    taken.some((other) => portsClash(port, other)));
}
