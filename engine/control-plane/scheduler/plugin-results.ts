// Computes every plugin's result for a Pod on every node, with each step from
// raw score to total, to answer "why this node?".
// Upstream: the results that kube-scheduler-simulator records in a Pod's
// annotations.

import type {
  NodeFilter, Profile, ScorePlugin, Snapshot,
} from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import { withExpected } from './what-if-snapshot.ts';

export interface NodeVerdict {
  readonly nodeName: string;
  /** The filter results in order, ending with the first rejection. Empty if the
   *  node was not examined because the Pod fit on its nominated node. */
  readonly filters: readonly FilterVerdict[];
  /** Whether the node passed all filters. */
  readonly isFeasible: boolean;
  /** The score results. Empty if the node was rejected or is the only feasible
   *  one. */
  readonly scores: readonly ScoreVerdict[];
  readonly total: number;
}
export interface FilterVerdict {
  readonly plugin: string;
  /** The reasons for rejecting the node. Empty if the filter passed. */
  readonly reasons: readonly string[];
}
export interface ScoreVerdict {
  readonly plugin: string;
  /** The plugin's raw score, on its own scale. */
  readonly raw: number;
  /** The score from 0 to 100, normalized against the other nodes. */
  readonly normalized: number;
  readonly weight: number;
}

/** Runs all filter and score plugins for a Pod. The results are in the
 *  snapshot's node order. */
export function explain(
  profile: Profile,
  pod: PodInfo,
  snapshot: Snapshot,
): readonly NodeVerdict[] {
  const { nodes } = snapshot;
  const verdicts = verdictsOf(profile, pod, snapshot);
  const feasible = nodes.filter((_, i) => isPassed(verdicts[i]!));
  const scored = new Map<NodeInfo, ScoreVerdict[]>(
    feasible.map((node) => [node, []]),
  );
  if (feasible.length > 1) {
    for (const { plugin, weight } of profile.scores) {
      const given = scoresOf(plugin, pod, snapshot, feasible);
      for (const [i, each] of given.entries()) {
        scored.get(feasible[i]!)!.push({ ...each, weight });
      }
    }
  }
  return nodes.map((node, i) => {
    const own = scored.get(node) ?? [];
    return {
      nodeName: node.name, filters: verdicts[i]!,
      isFeasible: scored.has(node), scores: own,
      total: own.reduce((sum, { normalized, weight }) =>
        sum + normalized * weight, 0),
    };
  });
}

/** Runs a profile's filters on a node. It can be called any number of times. */
export type RunFilters = (node: NodeInfo) => readonly FilterVerdict[];

/** Returns a function that filters nodes for a Pod, taking nominated Pods into
 *  account. */
export function asking(
  { filters }: Profile,
  pod: PodInfo,
  snapshot: Snapshot,
): RunFilters {
  for (const plugin of filters) {
    const reason = plugin.preFilter?.(pod);
    if (reason === undefined) continue;
    return () => [{ plugin: plugin.name, reasons: [reason] }];
  }
  const begin = (then: Snapshot): readonly Asked[] => filters.map((plugin) => (
    { plugin: plugin.name, filter: plugin.filter(pod, then) }
  ));
  const asked = begin(snapshot);
  return (node) => {
    const then = withExpected(snapshot, node, pod);
    if (then !== undefined) {
      const verdicts = filterVerdicts(then.node, begin(then.snapshot));
      if (!isPassed(verdicts)) return verdicts;
    }
    return filterVerdicts(node, asked);
  };
}

export function isPassed(verdicts: readonly FilterVerdict[]): boolean {
  return verdicts.length > 0
    && verdicts.every(({ reasons }) => reasons.length === 0);
}

function verdictsOf(
  profile: Profile,
  pod: PodInfo,
  snapshot: Snapshot,
): readonly (readonly FilterVerdict[])[] {
  const ask = asking(profile, pod, snapshot);
  const { nodes, nominations } = snapshot;
  const nominated = nominations?.of(pod);
  const expected = nodes.find(({ name }) => name === nominated);
  if (expected !== undefined) {
    const verdicts = ask(expected);
    if (isPassed(verdicts)) {
      return nodes.map((node) => (node === expected ? verdicts : []));
    }
  }
  return nodes.map(ask);
}

interface Asked {
  readonly plugin: string;
  readonly filter: NodeFilter | undefined;
}

function filterVerdicts(
  node: NodeInfo,
  asked: readonly Asked[],
): readonly FilterVerdict[] {
  const verdicts: FilterVerdict[] = [];
  for (const { plugin, filter } of asked) {
    const reasons = filter?.(node)?.reasons ?? [];
    verdicts.push({ plugin, reasons });
    if (reasons.length > 0) break;
  }
  return verdicts;
}

/** Scores the feasible nodes with one plugin. Empty if the plugin does not
 *  apply to this Pod. */
function scoresOf(
  plugin: ScorePlugin,
  pod: PodInfo,
  snapshot: Snapshot,
  feasible: readonly NodeInfo[],
): readonly Omit<ScoreVerdict, 'weight'>[] {
  const scorer = plugin.score(pod, snapshot, feasible);
  if (scorer === undefined) return [];
  const raw = feasible.map(scorer.scoreOf);
  const normalized = [...raw];
  scorer.normalize?.(normalized);
  return raw.map((each, i) => ({
    plugin: plugin.name, raw: each, normalized: normalized[i]!,
  }));
}
