// The DefaultPreemption plugin: evicts lower-priority Pods for a Pod that fits
// nowhere. The victims get their grace period, and meanwhile the Pod is
// nominated to their node.
// Upstream: pkg/scheduler/framework/plugins/defaultpreemption and
// framework/preemption. The messages and order match upstream's.

import type { Process } from '../../../kernel/process.ts';
import type { Random } from '../../../kernel/random.ts';
import { conditionOf } from '../../../machinery/api/conditions.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import { message } from '../diagnosis.ts';
import type {
  FilterCycle, PostFilterPlugin, PreEnqueuePlugin, Rejection,
} from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';
import { leastHarm } from './pick-node.ts';
import { selectVictims } from './victims.ts';
import type { Candidate } from './victims.ts';

const NAME = 'DefaultPreemption';

/** How many candidate nodes to find before choosing one. */
export interface CandidateLimits {
  readonly least: number;
  /** A percentage of the nodes, used if that is more than `least`. */
  readonly percent: number;
}
const ENOUGH: CandidateLimits = { least: 100, percent: 10 };

const NOT_HELPFUL: Rejection = {
  plugin: NAME,
  reasons: ['Preemption is not helpful for scheduling'],
  isResolvable: false,
};

const NEVER = 'not eligible due to preemptionPolicy=Never.';

/** What preemption needs from the scheduler. If no host is given, the plugin
 *  only reports whether preemption would help. */
export interface PreemptionHost {
  readonly random: Random;
  /** Waits for the PDB informer to sync, if PDBs could matter for this Pod. */
  prepare(pod: PodInfo): Process;
  budgets(): readonly PodDisruptionBudget[];
  /** Starts evicting the victims, concurrently with the scheduling loop. */
  evict(preemptor: PodInfo, candidate: Candidate): void;
  /** Whether some of this Pod's victims have yet to be evicted. */
  isEvictingFor(pod: PodInfo): boolean;
}

/** Finds a node and its victims, or returns the reason that each node was
 *  rejected. */
export type FindCandidate = (
  pod: PodInfo,
  rejections: ReadonlyMap<NodeInfo, Rejection>,
  cycle: FilterCycle,
  host: PreemptionHost | undefined,
) => Candidate | readonly Rejection[];

/** Creates the plugin. With `isAskedOfAll`, `find` is also called for Pods with
 *  preemptionPolicy Never. */
export function defaultPreemption(
  host?: PreemptionHost,
  find: FindCandidate = findCandidate(),
  isAskedOfAll = false,
): PostFilterPlugin & PreEnqueuePlugin {
  return {
    name: NAME,
    *prepare(pod) {
      if (host !== undefined) yield* host.prepare(pod);
    },
    preEnqueue: (pod) => (host?.isEvictingFor(pod) === true
      ? 'waiting for the preemption for this pod to be finished' : undefined),
    postFilter(pod, rejections, cycle) {
      const reason = whyNotEligible(pod, rejections, cycle);
      const refused = { message: `preemption: ${reason}` };
      const isAsked = reason === undefined
        || (isAskedOfAll && reason === NEVER);
      if (!isAsked) return refused;
      const found = find(pod, rejections, cycle, host);
      if (!('victims' in found)) {
        if (reason !== undefined) return refused;
        const text = message(rejections.size, found);
        return { message: `preemption: ${text}`, nominatedNodeName: null };
      }
      if (host === undefined) return {};
      host.evict(pod, found);
      return { nominatedNodeName: found.nodeName };
    },
  };
}

/** Returns a reason if the Pod may not preempt: its policy forbids it, or its
 *  earlier victims are still terminating. */
function whyNotEligible(
  pod: PodInfo,
  rejections: ReadonlyMap<NodeInfo, Rejection>,
  { snapshot }: FilterCycle,
): string | undefined {
  if (pod.pod.spec.preemptionPolicy === 'Never') return NEVER;
  const nominated = snapshot.nominations?.of(pod);
  const node = snapshot.nodes.find(({ name }) => name === nominated);
  if (node === undefined || rejections.get(node)?.isResolvable === false) {
    return undefined;
  }
  return [...node.pods].some((other) =>
    other.priority < pod.priority && isLeavingForAnother(other))
    ? 'not eligible due to a terminating pod on the nominated node.'
    : undefined;
}

function isLeavingForAnother({ pod }: PodInfo): boolean {
  const target = conditionOf(pod, 'DisruptionTarget');
  return isTerminating(pod) && target?.status === 'True'
    && target.reason === 'PreemptionByScheduler';
}

/** Tries nodes from a random offset, and stops once it has enough
 *  candidates. */
export const findCandidate = (
  { least, percent }: CandidateLimits = ENOUGH,
): FindCandidate => (pod, rejections, cycle, host) => {
  const potential = [...rejections]
    .filter(([, { isResolvable }]) => isResolvable).map(([node]) => node);
  const obstacles: Rejection[] =
    new Array(rejections.size - potential.length).fill(NOT_HELPFUL);
  const budgets = host?.budgets() ?? [];
  const wanted =
    Math.max(least, Math.trunc(potential.length * percent / 100));
  const start = host === undefined || potential.length === 0 ? 0
    : host.random.fork(pod.uid).integer(0, potential.length - 1);
  const candidates: Candidate[] = [];
  for (let tried = 0; tried < potential.length; tried += 1) {
    const node = potential[(start + tried) % potential.length]!;
    const found = selectVictims(pod, node, cycle, budgets);
    if ('victims' in found) candidates.push(found);
    else obstacles.push(found);
    const isEnough = candidates.length >= wanted
      && candidates.some(({ violations }) => violations === 0);
    if (isEnough) break;
  }
  return leastHarm(candidates) ?? obstacles;
};
