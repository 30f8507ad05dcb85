// Mutates nothing in place. Each pass builds a new table from the previous
// table and the current cluster state, and reports the nodes in it that have
// stopped sending heartbeats.

import type { Key, Millis, NodeName, v1 } from '#engine';
import { keyOf, readyStatus } from '#engine';
import type { View, Watchkeeper } from '../../contract.ts';

interface Row {
  readonly node: v1.Node;
  readonly renewTime: string | undefined;
  readonly since: Millis;
  readonly isSilent: boolean;
}

type Table = Readonly<Record<NodeName, Row>>;

export function createWatchkeeper(graces: {
  readonly graceMs: Millis;
  readonly startupGraceMs: Millis;
}): Watchkeeper {
  let table: Table = {};
  return {
    pass(view, now) {
      table = next(table, view, now, (node) =>
        readyStatus(node) === undefined
          ? graces.startupGraceMs : graces.graceMs);
      return Object.entries(table)
        .filter(([, { node, isSilent }]) =>
          isSilent && readyStatus(node) !== 'Unknown')
        .map(([nodeName]) =>
          ({ nodeName, unreadyPods: readyOn(nodeName, view) }));
    },
  };
}

function next(
  before: Table,
  { nodes, leases }: View,
  now: Millis,
  graceOf: (node: v1.Node) => Millis,
): Table {
  return Object.fromEntries(nodes.map((node) => {
    const { name } = node.metadata;
    const renewTime = leases.get(name)?.spec.renewTime;
    const old = before[name];
    const since = old !== undefined && old.renewTime === renewTime
      ? old.since : now;
    const isSilent = now - since > graceOf(node);
    return [name, { node, renewTime, since, isSilent }];
  }));
}

function readyOn(nodeName: NodeName, { pods }: View): readonly Key[] {
  return pods.flatMap((pod) =>
    (pod.spec.nodeName === nodeName && readyStatus(pod) === 'True'
      ? [keyOf(pod)] : []));
}
