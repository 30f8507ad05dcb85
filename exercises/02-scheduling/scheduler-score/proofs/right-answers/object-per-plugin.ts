// One object per plugin, as upstream has. Each computes a raw value per node,
// and then normalizes the values to the range 0 to 100.

import {
  allocatable, controllerOf, isFinished, isTerminating, podRequests,
  preferredWeight, tolerates,
} from '#engine';
import type { v1 } from '#engine';
import { crowding } from '../../contract.ts';
import type { NodeInfo, Score, Scores } from '../../contract.ts';

interface Plugin {
  raw(pod: v1.Pod, on: NodeInfo, count: number): number;
  normalize(raw: number, all: readonly number[]): number;
}

const PLUGINS: Readonly<Record<keyof Scores, Plugin>> = {
  TaintToleration: {
    raw: ({ spec: { tolerations } }, { node }) => {
      let count = 0;
      for (const taint of node.spec.taints ?? []) {
        const isBorne = tolerations?.some((each) => tolerates(each, taint));
        if (taint.effect === 'PreferNoSchedule' && !isBorne) count += 1;
      }
      return count;
    },
    normalize: (raw, all) => {
      const most = Math.max(...all);
      return most === 0 ? 100 : Math.trunc(100 * (most - raw) / most);
    },
  },
  NodeAffinity: {
    raw: (pod, { node }) => preferredWeight(pod, node),
    normalize: (raw, all) => Math.trunc(100 * raw / (Math.max(...all) || 1)),
  },
  PodTopologySpread: {
    raw: (pod, { pods }, count) => {
      const owner = controllerOf(pod);
      const isSibling = (other: v1.Pod): boolean => owner !== undefined
        && controllerOf(other)?.uid === owner.uid
        && !isFinished(other) && !isTerminating(other);
      return crowding(pods.filter(isSibling).length, count);
    },
    normalize: (raw, all) => {
      const most = Math.max(...all);
      return Math.trunc(100 * (most + Math.min(...all) - raw) / most);
    },
  },
  NodeResourcesFit: {
    raw: (pod, { node, pods }) => {
      const has = allocatable(node);
      const left = { cpu: has['cpu']!, memory: has['memory']! };
      for (const each of [pod, ...pods]) {
        if (isFinished(each)) continue;
        const asked = podRequests(withDefaults(each));
        left.cpu -= asked['cpu']!;
        left.memory -= asked['memory']!;
      }
      const cpu = Math.trunc(100 * Math.max(left.cpu, 0) / has['cpu']!);
      const memory =
        Math.trunc(100 * Math.max(left.memory, 0) / has['memory']!);
      return Math.trunc((cpu + memory) / 2);
    },
    normalize: (raw) => raw,
  },
};

function withDefaults(pod: v1.Pod): v1.Pod {
  const { containers, initContainers } = pod.spec;
  const filled = containers.map(withDefault);
  return {
    ...pod, spec: {
      ...pod.spec, containers: filled,
      ...initContainers && { initContainers: initContainers.map(withDefault) },
    },
  };
}

function withDefault(container: v1.Container): v1.Container {
  const requests =
    { cpu: '100m', memory: '200Mi', ...container.resources?.requests };
  return { ...container, resources: { requests } };
}

export const scores: Score = (pod, feasible) => {
  const all = new Map(feasible.map(({ node }) =>
    [node.metadata.name, {} as Record<keyof Scores, number>]));
  for (const name of Object.keys(PLUGINS) as (keyof Scores)[]) {
    const { raw, normalize } = PLUGINS[name];
    const counts = feasible.map((on) => raw(pod, on, feasible.length));
    feasible.forEach(({ node }, i) => {
      all.get(node.metadata.name)![name] = normalize(counts[i]!, counts);
    });
  }
  return all;
};

// ---- stage one ----

export *
  from '../../../scheduler-filter/proofs/right-answers/predicate-table.ts';
