// Scores nodes by their resource utilization with the Pod added, using the
// configured resources and strategy.
// Upstream: pkg/scheduler/framework/plugins/noderesources
// (resource_allocation.go, requested_to_capacity_ratio.go,
// balanced_allocation.go).

import type { ScorePlugin } from '../framework.ts';
import { MAX_NODE_SCORE } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import { leastAllocated, mostAllocated } from '../plugins/fit.ts';
import type { Strategy } from '../plugins/fit.ts';
import type { Resources } from '../resources.ts';
import type {
  BalancedArgs, FitArgs, ResourceSpec, ShapePoint,
} from './configuration.ts';

const DEFAULT_RESOURCES: readonly ResourceSpec[] = [
  { name: 'cpu' }, { name: 'memory' },
];

/** The requested amount of one resource on a node, with and without the Pod. */
interface Use {
  readonly before: number;
  readonly withPod: number;
  /** The allocatable amount. 0 means that the resource is not scored. */
  readonly total: number;
}

function useOf(
  name: string,
  pod: Resources,
  node: NodeInfo,
  { milliCpu, memory }: NodeInfo['nonZero'],
): Use {
  const asked = amountOf(pod, name);
  const before = amountOf({
    milliCpu, memory, ephemeralStorage: node.used.ephemeralStorage,
    others: { get: (other) => node.usedOther(other) },
  }, name);
  // Skip extended resources that the Pod does not request, because they make no
  // node a better fit.
  const isLeftOut = asked === 0
    && !['cpu', 'memory', 'ephemeral-storage'].includes(name);
  const total = isLeftOut ? 0 : amountOf(node.allocatable, name);
  return { before, withPod: before + asked, total };
}

function amountOf(
  { milliCpu, memory, ephemeralStorage, others }:
  Omit<Resources, 'others'> & {
    readonly others: Pick<Resources['others'], 'get'>;
  },
  name: string,
): number {
  switch (name) {
    case 'cpu': return milliCpu;
    case 'memory': return memory;
    case 'ephemeral-storage': return ephemeralStorage;
    default: return others.get(name) ?? 0;
  }
}

/** Creates the NodeResourcesFit scorer. Containers without requests count as
 *  100m CPU and 200 MiB. */
export function fitScoreBy({ scoringStrategy = {} }: FitArgs): ScorePlugin {
  const { type, resources = [], requestedToCapacityRatio } = scoringStrategy;
  const specs = resources.length > 0 ? resources : DEFAULT_RESOURCES;
  const isByRatio = type === 'RequestedToCapacityRatio';
  const strategy = isByRatio ? byShape(requestedToCapacityRatio?.shape ?? [])
    : type === 'MostAllocated' ? mostAllocated : leastAllocated;
  return {
    name: 'NodeResourcesFit',
    scope: 'node',
    score: ({ shape: { scoredNonZero } }) => ({
      scoreOf(node) {
        let sum = 0;
        let weights = 0;
        for (const { name, weight } of specs) {
          const { withPod, total } =
            useOf(name, scoredNonZero, node, node.nonZero);
          if (total === 0) continue;
          const score = strategy(withPod, total);
          if (isByRatio && score <= 0) continue;
          sum += score * (weight || 1);
          weights += weight || 1;
        }
        if (weights === 0) return 0;
        return isByRatio
          ? Math.round(sum / weights) : Math.trunc(sum / weights);
      },
    }),
  };
}

/** Returns a strategy that interpolates linearly between the points of a
 *  RequestedToCapacityRatio shape. */
function byShape(shape: readonly ShapePoint[]): Strategy {
  const points = shape.map(({ utilization = 0, score = 0 }) =>
    ({ at: utilization, score: score * (MAX_NODE_SCORE / 10) }));
  return (requested, total) => {
    const at = Math.trunc(Math.min(requested, total) * 100 / total);
    const next = points.findIndex((point) => at <= point.at);
    if (next < 0) return points.at(-1)?.score ?? 0;
    const to = points[next]!;
    const from = points[next - 1];
    if (from === undefined) return to.score;
    return from.score + Math.trunc(
      (to.score - from.score) * (at - from.at) / (to.at - from.at));
  };
}

/** Creates the NodeResourcesBalancedAllocation scorer. */
export function balancedScoreBy(
  { resources = [] }: BalancedArgs,
): ScorePlugin {
  const specs = resources.length > 0 ? resources : DEFAULT_RESOURCES;
  return {
    name: 'NodeResourcesBalancedAllocation',
    scope: 'node',
    score({ shape: { requests } }) {
      if (specs.every(({ name }) => amountOf(requests, name) === 0)) {
        return undefined;
      }
      const scoreOf = (node: NodeInfo): number => {
        const uses = specs
          .map(({ name }) => useOf(name, requests, node, node.used))
          .filter(({ total }) => total > 0);
        const after = evenness(uses.map(({ withPod, total }) =>
          withPod / total));
        const before = evenness(uses.map((use) => use.before / use.total));
        return MAX_NODE_SCORE / 2
          + Math.trunc((MAX_NODE_SCORE / 2 + after - before) / 2);
      };
      return { scoreOf };
    },
  };
}

/** Returns 100 minus the standard deviation of the resource utilizations, in
 *  percent. */
function evenness(shares: readonly number[]): number {
  const taken = shares.map((share) => Math.min(1, share));
  const [first = 0, second = 0] = taken;
  let deviation = 0;
  if (taken.length === 2) deviation = Math.abs((first - second) / 2);
  else if (taken.length > 2) {
    const mean = taken.reduce((sum, each) => sum + each, 0) / taken.length;
    const squares = taken.reduce((sum, each) =>
      sum + (each - mean) * (each - mean), 0);
    deviation = Math.sqrt(squares / taken.length);
  }
  return Math.trunc((1 - deviation) * MAX_NODE_SCORE);
}
