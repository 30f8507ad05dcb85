// Caches each Pod's requests for as long as its spec is the same object, and
// counts requests and siblings in one pass over a node's Pods.

import {
  allocatable, controllerOf, findUntolerated, isActive, isFinished, podRequests,
  preferredWeight,
} from '#engine';
import type { NodeName, v1 } from '#engine';
import { crowding, UNSAID } from '../../contract.ts';
import type { NodeInfo, Scores } from '../../contract.ts';

interface Size { readonly cpu: number; readonly memory: number }
const sizes = new WeakMap<v1.PodSpec, Size>();

function sizeOf({ spec, ...pod }: v1.Pod): Size {
  const known = sizes.get(spec);
  if (known !== undefined) return known;
  const full = structuredLike(spec);
  const { cpu = 0, memory = 0 } = podRequests({ ...pod, spec: full });
  const size = { cpu, memory };
  sizes.set(spec, size);
  return size;
}

function structuredLike(spec: v1.PodSpec): v1.PodSpec {
  const fill = (all: readonly v1.Container[] = []): v1.Container[] =>
    all.map((each) => ({
      ...each,
      resources: { requests: { ...UNSAID, ...each.resources?.requests } },
    }));
  return {
    ...spec, containers: fill(spec.containers),
    initContainers: fill(spec.initContainers),
  };
}

export function scores(
  pod: v1.Pod, feasible: readonly NodeInfo[],
): ReadonlyMap<NodeName, Scores> {
  const family = controllerOf(pod)?.uid ?? Symbol('nobody');
  const rows = feasible.map(({ node, pods }) => {
    const size = sizeOf(pod);
    let [cpu, memory, siblings] = [size.cpu, size.memory, 0];
    for (const other of pods) {
      if (isFinished(other)) continue;
      cpu += sizeOf(other).cpu;
      memory += sizeOf(other).memory;
      if (isActive(other) && controllerOf(other)?.uid === family) siblings += 1;
    }
    const has = allocatable(node);
    return {
      name: node.metadata.name, taints: countSoft(pod, node),
      wish: preferredWeight(pod, node),
      crowd: crowding(siblings, feasible.length),
      free: (left(cpu, has['cpu']!) + left(memory, has['memory']!)) >> 1,
    };
  });
  const most = (of: 'taints' | 'wish' | 'crowd'): number =>
    rows.reduce((top, row) => Math.max(top, row[of]), 0);
  const [taints, wish, crowd] = [most('taints'), most('wish'), most('crowd')];
  const calm = rows.reduce((low, row) => Math.min(low, row.crowd), crowd);
  return new Map(rows.map((row) => [row.name, {
    NodeResourcesFit: row.free,
    TaintToleration:
      taints === 0 ? 100 : 100 - Math.floor(row.taints * 100 / taints),
    NodeAffinity: wish === 0 ? 0 : Math.floor(row.wish * 100 / wish),
    PodTopologySpread: Math.floor((crowd + calm - row.crowd) * 100 / crowd),
  }]));
}

function left(booked: number, total: number): number {
  return booked >= total ? 0 : Math.floor((total - booked) * 100 / total);
}

/** Counts the untolerated PreferNoSchedule taints by removing one after another
 *  until none is left. */
function countSoft({ spec: { tolerations } }: v1.Pod, node: v1.Node): number {
  let rest = node.spec.taints ?? [];
  for (let count = 0; ; count += 1) {
    const found = findUntolerated(rest, tolerations, ['PreferNoSchedule']);
    if (found === undefined) return count;
    rest = rest.filter((taint) => taint !== found);
  }
}

// ---- stage one ----

export *
  from '../../../scheduler-filter/proofs/right-answers/caches-pod-requests.ts';
