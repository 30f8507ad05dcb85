// One long function with loops that uses few of the engine's functions. If
// several resources are missing, it reports the last one.

import type { v1 } from '#engine';
import {
  hostPorts, matchesNodeSelector, milliValue, podRequests,
} from '#engine';
import type { HostPort } from '#engine';
import { REASON } from '../../contract.ts';
import type { NodeInfo } from '../../contract.ts';

export function filter(pod: v1.Pod, on: NodeInfo): string | undefined {
  const taints = [...on.node.spec.taints ?? []];
  if (on.node.spec.unschedulable) {
    taints.unshift({
      key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule',
    });
  }
  for (let i = 0; i < taints.length; i += 1) {
    const { key, value = '', effect } = taints[i]!;
    if (effect === 'PreferNoSchedule') continue;
    let isTolerated = false;
    for (const each of pod.spec.tolerations ?? []) {
      if (each.key && each.key !== key) continue;
      if (each.effect && each.effect !== effect) continue;
      if (each.operator === 'Exists' || (each.value ?? '') === value) {
        isTolerated = true;
      }
    }
    if (isTolerated) continue;
    return i === 0 && on.node.spec.unschedulable
      ? REASON.cordoned : REASON.tainted;
  }

  const { nodeSelector = {}, affinity } = pod.spec;
  for (const name in nodeSelector) {
    if (on.node.metadata.labels?.[name] !== nodeSelector[name]) {
      return REASON.mismatch;
    }
  }
  const required = affinity?.nodeAffinity
    ?.requiredDuringSchedulingIgnoredDuringExecution;
  if (required && !matchesNodeSelector(required, on.node)) {
    return REASON.mismatch;
  }

  const free: Record<string, number> = {};
  const has = on.node.status.allocatable ?? {};
  for (const name in has) free[name] = milliValue(has[name]!);
  const taken: HostPort[] = [];
  for (const other of on.pods) {
    const { phase } = other.status;
    if (phase === 'Succeeded' || phase === 'Failed') continue;
    free['pods']! -= 1000;
    const booked = podRequests(other);
    for (const name in booked) free[name] = (free[name] ?? 0) - booked[name]!;
    taken.push(...hostPorts(other));
  }
  for (const { ip, port, protocol } of hostPorts(pod)) {
    for (const each of taken) {
      if (each.port !== port || each.protocol !== protocol) continue;
      const isSame = each.ip === ip || ip === '0.0.0.0';
      if (isSame || each.ip === '0.0.0.0') return REASON.portTaken;
    }
  }
  if (free['pods']! < 1000) return REASON.tooManyPods;

  let missing: string | undefined;
  const asked = podRequests(pod);
  for (const name in asked) {
    if (asked[name]! > 0 && asked[name]! > (free[name] ?? 0)) missing = name;
  }
  return missing && REASON.insufficient(missing);
}
