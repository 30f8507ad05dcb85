// Finds the smallest changes that would make a Pod schedulable. Each suggestion
// is verified by running the filters, not guessed from their messages.
// Upstream: no equivalent.

import { HOSTNAME } from '../../../machinery/api/well-known.ts';
import type { Profile, Snapshot } from '../framework.ts';
import { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';
import { changesTo } from './candidate-changes.ts';
import type { Change, ChangeKind } from './candidate-changes.ts';
import { distance } from './what-if.ts';
import type { WhatIf } from './what-if.ts';

/** A suggestion that would make a Pod schedulable. */
export interface Way {
  /** The suggestion as a sentence, such as 'report would fit on node-1 if it
   *  asked for …'. */
  readonly text: string;
  /** The kinds of changes that the suggestion requires, most urgent first. */
  readonly kinds: readonly (ChangeKind | 'new-node')[];
  /** The node on which the Pod would fit. Absent if a new node is suggested. */
  readonly nodeName?: string;
}

/** The maximum number of changes in one suggestion. */
const CHANGES_MAX = 3;
const WAYS_MAX = 5;
/** The maximum number of nodes to try. Further nodes are rarely any
 *  different. */
const NODES_MAX = 50;

/** Returns the suggestions that need the fewest changes. If several need the
 *  same kinds of changes, only the smallest is kept. */
export function waysFor(
  profile: Profile,
  pod: PodInfo,
  snapshot: Snapshot,
): readonly Way[] {
  const { name } = pod.pod.metadata;
  const found = snapshot.nodes.slice(0, NODES_MAX).flatMap((node) =>
    waysOn({ profile, pod, node, snapshot }, CHANGES_MAX)
      .map((changes) => ({ node, changes })))
    .sort((a, b) => a.changes.length - b.changes.length
      || sizeOf(a.changes) - sizeOf(b.changes));
  const ways = new Map<string, Way>();
  for (const { node, changes } of found) {
    const kinds = changes.map(({ kind }) => kind);
    const sort = [...kinds].sort().join();
    if (kinds.length > found[0]!.changes.length || ways.has(sort)) continue;
    ways.set(sort, {
      kinds, nodeName: node.name,
      text: `${name} would fit on ${node.name} if ${
        changes.map(({ text }) => text).join(', and ')}`,
    });
  }
  const more = newNode({ profile, pod, snapshot });
  return [...ways.values(), ...more].slice(0, WAYS_MAX);
}

function sizeOf(changes: readonly Change[]): number {
  return changes.reduce((sum, { size }) => sum + size, 0);
}

/** Returns the shortest lists of changes that make the Pod fit on this node. */
function waysOn(world: WhatIf, most: number): readonly (readonly Change[])[] {
  const before = distance(world);
  if (before === 0) return [[]];
  if (most === 0) return [];
  const ways = changesTo(world)
    .filter((change) => distance(change.world) < before)
    .flatMap((change) => waysOn(change.world, most - 1)
      .map((rest) => [change, ...rest]));
  const shortest = Math.min(...ways.map(({ length }) => length));
  return ways.filter(({ length }) => length === shortest);
}

/** Suggests adding a node, by testing an empty, uncordoned copy of each
 *  existing one. */
function newNode(
  { profile, pod, snapshot }: Omit<WhatIf, 'node'>,
): readonly Way[] {
  for (const like of snapshot.nodes.slice(0, NODES_MAX)) {
    const name = `another-${like.name}`;
    const node = new NodeInfo(name);
    const { metadata, spec } = like.node;
    node.setNode({
      ...like.node,
      metadata: {
        ...metadata, name, labels: { ...metadata.labels, [HOSTNAME]: name },
      },
      spec: {
        ...spec, unschedulable: false,
        taints: (spec?.taints ?? []).filter(({ key }) =>
          !key.startsWith('node.kubernetes.io/')),
      },
    });
    const wider = {
      nodes: [...snapshot.nodes, node],
      nodesWithImage: (image: string) => snapshot.nodesWithImage(image),
    };
    if (distance({ profile, pod, node, snapshot: wider }) > 0) continue;
    return [{
      kinds: ['new-node'],
      text: `${pod.pod.metadata.name} would fit on one more node like ${
        like.name}`,
    }];
  }
  return [];
}
