// Generators yield every reason to reject the node. Only the first is taken, so
// the rest are never computed. The Pod fits if the node can hold all Pods
// together.

import type { v1 } from '#engine';
import {
  allocatable, hostPorts, isFinished, matchesNodeSelector, podRequests,
  portsClash, tolerates,
} from '#engine';
import { REASON } from '../../contract.ts';
import type { NodeInfo } from '../../contract.ts';

export function filter(pod: v1.Pod, on: NodeInfo): string | undefined {
  const [first] = reasons(pod, on);
  return first;
}

function* reasons(pod: v1.Pod, { node, pods }: NodeInfo): Generator<string> {
  const { unschedulable, taints = [] } = node.spec;
  if (unschedulable) {
    const key = 'node.kubernetes.io/unschedulable';
    yield* untolerated(pod, [{ key, effect: 'NoSchedule' }], REASON.cordoned);
  }
  yield* untolerated(pod, taints, REASON.tainted);
  yield* mismatches(pod, node);
  const all = [...pods.filter((each) => !isFinished(each)), pod];
  yield* clashes(all);
  yield* shortages(all, node);
}

function* untolerated(
  { spec: { tolerations = [] } }: v1.Pod,
  taints: readonly v1.Taint[],
  reason: string,
): Generator<string> {
  for (const taint of taints) {
    if (taint.effect === 'PreferNoSchedule') continue;
    if (!tolerations.some((each) => tolerates(each, taint))) yield reason;
  }
}

function* mismatches({ spec }: v1.Pod, node: v1.Node): Generator<string> {
  const matchExpressions = Object.entries(spec.nodeSelector ?? {})
    .map(([key, value]) => ({ key, operator: 'In', values: [value] }) as const);
  const terms = [
    matchExpressions.length === 0 ? undefined
      : { nodeSelectorTerms: [{ matchExpressions }] },
    spec.affinity?.nodeAffinity
      ?.requiredDuringSchedulingIgnoredDuringExecution,
  ];
  for (const term of terms) {
    if (term && !matchesNodeSelector(term, node)) yield REASON.mismatch;
  }
}

function* clashes(all: readonly v1.Pod[]): Generator<string> {
  const mine = hostPorts(all.at(-1)!);
  for (const other of all.slice(0, -1)) {
    for (const taken of hostPorts(other)) {
      if (mine.some((port) => portsClash(port, taken))) yield REASON.portTaken;
    }
  }
}

function* shortages(
  all: readonly v1.Pod[], node: v1.Node,
): Generator<string> {
  const has = allocatable(node);
  if (all.length * 1000 > (has['pods'] ?? 0)) yield REASON.tooManyPods;
  const asked = podRequests(all.at(-1)!);
  for (const name of Object.keys(asked).sort().reverse()) {
    const sum = all.reduce((total, each) =>
      total + (podRequests(each)[name] ?? 0), 0);
    if (asked[name]! > 0 && sum > (has[name] ?? 0)) {
      yield REASON.insufficient(name);
    }
  }
}
