// Builds hypothetical snapshots in which one node is replaced by a modified
// copy.

import type { Snapshot } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';

export function withNode(
  snapshot: Snapshot,
  node: NodeInfo,
  by: NodeInfo,
): Snapshot {
  const { nominations } = snapshot;
  return {
    nodes: snapshot.nodes.map((each) => (each === node ? by : each)),
    nodesWithImage: (name) => snapshot.nodesWithImage(name),
    ...(nominations !== undefined && { nominations }),
  };
}

/** Returns a copy of the node with its nominated Pods added, or undefined if it
 *  has none. Nominated Pods with a lower priority than `pod` are ignored,
 *  because `pod` may take their capacity. */
export function withExpected(
  snapshot: Snapshot,
  node: NodeInfo,
  pod: PodInfo,
): { readonly node: NodeInfo; readonly snapshot: Snapshot } | undefined {
  const { nominations } = snapshot;
  if (nominations === undefined || nominations.isEmpty) return undefined;
  const expected = [...nominations.on(node.name)].filter((other) =>
    other.uid !== pod.uid && other.priority >= pod.priority);
  if (expected.length === 0) return undefined;
  const fuller = node.copy();
  for (const other of expected) fuller.add(other);
  return { node: fuller, snapshot: withNode(snapshot, node, fuller) };
}
