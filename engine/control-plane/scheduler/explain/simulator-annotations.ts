// Formats a scheduling explanation as the Pod annotations of
// kube-scheduler-simulator, so that its web UI and other tools can read it.
// Upstream: kubernetes-sigs/kube-scheduler-simulator,
// simulator/scheduler/plugin (annotation, resultstore). The keys and values
// match upstream's. Annotations are omitted for extension points that our
// explanations do not cover.

import type { PodExplanation } from './explain-pod.ts';

const PREFIX = 'kube-scheduler-simulator.sigs.k8s.io/';

type Table = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** Returns the annotations with their full keys. A Pod with no scheduling
 *  attempt has none. */
export function annotationsOf(
  { attempts, nodes, nodeName = '', nominatedNodeName }: PodExplanation,
): Readonly<Record<string, string>> {
  if (attempts === 0) return {};
  const filters = nodes.map((node) => [node.nodeName,
    node.filters.map(({ plugin, reasons }) => [
      plugin, reasons.length === 0 ? 'passed' : reasons.join(', '),
    ])] as const);
  const scores = (numberOf: (score: Score) => number) => nodes.map((node) => [
    node.nodeName, node.scores.map((score) =>
      [score.plugin, String(numberOf(score))]),
  ] as const);
  const tables: Readonly<Record<string, Table>> = {
    'filter-result': tableOf(filters),
    'postfilter-result': nominatedNodeName === undefined ? {}
      : { [nominatedNodeName]: { DefaultPreemption: 'preemption victim' } },
    'score-result': tableOf(scores(({ raw }) => raw)),
    'finalscore-result': tableOf(scores(({ normalized, weight }) =>
      normalized * weight)),
  };
  return {
    ...Object.fromEntries(Object.entries(tables).map(([key, table]) =>
      [PREFIX + key, JSON.stringify(table)])),
    [`${PREFIX}selected-node`]: nodeName,
  };
}

type Score = PodExplanation['nodes'][number]['scores'][number];

/** Builds a table by node and plugin. Plugins are sorted by name, as Go
 *  serializes a map, and nodes without entries are omitted. */
function tableOf(
  rows: readonly (readonly [string, readonly (readonly string[])[]])[],
): Table {
  return Object.fromEntries(rows.filter(([, cells]) => cells.length > 0)
    .map(([name, cells]) => [name, Object.fromEntries(cells.toSorted(
      ([a = ''], [b = '']) => (a < b ? -1 : 1)))]));
}
