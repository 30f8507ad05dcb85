// Near some Pods, far from others, as Pods say of each other: a must, or a
// wish. What Pods that are there refuse counts against a newcomer.
// Upstream: pkg/scheduler/framework/plugins/interpodaffinity. Same.

import type * as v1 from '../../../machinery/api/v1.ts';
import type { Change } from '../changes.ts';
import type {
  FilterPlugin, NodeFilter, Rejection, ScorePlugin, Snapshot,
} from '../framework.ts';
import { MAX_NODE_SCORE } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import { SumsCache } from './affinity-sums.ts';
import type { DomainSums } from './affinity-sums.ts';
import { TermsOf } from './affinity-terms.ts';
import type { NamespaceLabels, Term } from './affinity-terms.ts';

const NAME = 'InterPodAffinity';

function rejection(what: string, isResolvable: boolean): Rejection {
  return { plugin: NAME, reasons: [`node(s) didn't ${what}`], isResolvable };
}
const NOT_NEAR = rejection('match pod affinity rules', false);
const TOO_NEAR = rejection('match pod anti-affinity rules', true);
const NOT_WANTED =
  rejection('satisfy existing pods anti-affinity rules', true);

/** Weight of the demands and wishes of Pods that are there. */
export interface OthersSay {
  /** Counts for a Pod that another one demands to be near. */
  readonly hardPodAffinityWeight?: number;
  /** Leaves out their wishes about a Pod that has none itself. */
  readonly ignorePreferredTermsOfExistingPods?: boolean;
}

export function interPodAffinity(
  labelsOf: NamespaceLabels,
  {
    hardPodAffinityWeight = 1, ignorePreferredTermsOfExistingPods = false,
  }: OthersSay = {},
): FilterPlugin & ScorePlugin {
  const terms = new TermsOf(labelsOf);
  const kept = new SumsCache(terms, hardPodAffinityWeight);
  return {
    name: NAME,
    scope: 'cluster',
    filter: ({ pod }, snapshot) => affinityFilter(pod, snapshot, terms, kept),
    score({ pod }, snapshot) {
      const { preferred, preferredAnti } = terms.of(pod);
      const hasWishes = preferred.length + preferredAnti.length > 0;
      if (ignorePreferredTermsOfExistingPods && !hasWishes) return undefined;
      const wishes = kept.of(pod, snapshot)?.wishes;
      if (wishes === undefined || wishes.isEmpty) return undefined;
      const scoreOf = ({ node }: NodeInfo): number => wishes.of(node);
      return { scoreOf, normalize: stretch };
    },
    isHelpedBy: ({ pod }, change) => isHelpedBy(pod, change, terms),
  };
}

function affinityFilter(
  pod: v1.Pod,
  snapshot: Snapshot,
  terms: TermsOf,
  kept: SumsCache,
): NodeFilter | undefined {
  const sums = kept.of(pod, snapshot);
  if (sums === undefined) return undefined;
  const { near, far, unwanted } = sums;
  const { required, requiredAnti } = terms.of(pod);
  const asks = required.length + requiredAnti.length > 0;
  if (!asks && unwanted.isEmpty) return undefined;
  const isFirst = near.isEmpty && required.every((term) => term.means(pod));
  return ({ node }) => {
    if (!isNear(node, required, near, isFirst)) return NOT_NEAR;
    const isFar = requiredAnti.every(({ topologyKey }) =>
      far.get(topologyKey, node) === 0);
    if (!isFar) return TOO_NEAR;
    return unwanted.of(node) > 0 ? NOT_WANTED : undefined;
  };
}

/** The first of a group that wants to be together may go anywhere. */
function isNear(
  node: v1.Node,
  required: readonly Term[],
  near: DomainSums,
  isFirst: boolean,
): boolean {
  const { labels } = node.metadata;
  return required.every(({ topologyKey }) =>
    labels?.[topologyKey] !== undefined
    && (isFirst || near.get(topologyKey, node) > 0));
}

/** The lowest becomes 0, the highest 100; no difference is no score. */
function stretch(scores: number[]): void {
  const least = Math.min(...scores);
  const range = Math.max(...scores) - least;
  for (let i = 0; i < scores.length; i += 1) {
    scores[i] = range === 0 ? 0
      : Math.trunc(MAX_NODE_SCORE * ((scores[i]! - least) / range));
  }
}

function isHelpedBy(pod: v1.Pod, change: Change, terms: TermsOf): boolean {
  const { required, requiredAnti } = terms.of(pod);
  const meansAny = (other: v1.Pod): boolean =>
    required.some((term) => term.means(other));
  switch (change.kind) {
    case 'node-added': return true;
    case 'node-changed': return change.changed.labels;
    case 'pod-added': return meansAny(change.pod);
    case 'pod-removed':
      return requiredAnti.some((term) => term.means(change.pod))
        || terms.of(change.pod).requiredAnti.some((term) => term.means(pod));
    case 'pod-changed': return change.changed.labels;
    case 'self-changed': return change.changed.labels;
    default: return false;
  }
}
