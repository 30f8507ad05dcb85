// Remembers what each Pod counts for as long as its spec is the same object,
// and sorts nodes by their siblings in one pass over all Pods.

import {
  allocatable, controllerOf, findUntolerated, fitsNode, hostPorts, isActive,
  isFinished, podRequests, portsClash, preferredWeight, tolerates,
} from '#engine';
import type { Amounts, HostPort, NodeName, v1 } from '#engine';
import { crowding, REASON, UNSAID } from '../../contract.ts';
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

/** Takes one taint after the other off the list, until all that are left are
 *  tolerated. */
function countSoft({ spec: { tolerations } }: v1.Pod, node: v1.Node): number {
  let rest = node.spec.taints ?? [];
  for (let count = 0; ; count += 1) {
    const found = findUntolerated(rest, tolerations, ['PreferNoSchedule']);
    if (found === undefined) return count;
    rest = rest.filter((taint) => taint !== found);
  }
}

// ---- stage one ----

// Remembers what each Pod books, and what each node has as long as
// the node stays as it is.

interface Booking {
  readonly requests: Amounts;
  readonly ports: readonly HostPort[];
}

class Books {
  readonly #bookings = new Map<string, Booking>();
  readonly #nodes = new Map<string, { version: string; has: Amounts }>();

  reasonAgainst(pod: v1.Pod, { node, pods }: NodeInfo): string | undefined {
    const reason = this.#closed(pod, node);
    if (reason !== undefined) return reason;
    if (!fitsNode(pod, node)) return REASON.mismatch;
    const mine = this.#bookingOf(pod);
    const others = pods.filter((each) => !isFinished(each))
      .map((each) => this.#bookingOf(each));
    for (const { ports } of others) {
      for (const port of ports) {
        const isTaken = mine.ports.some((each) => portsClash(each, port));
        if (isTaken) return REASON.portTaken;
      }
    }
    const has = this.#hasOf(node);
    if (others.length >= (has['pods'] ?? 0) / 1000) return REASON.tooManyPods;
    for (const [name, asked] of Object.entries(mine.requests)) {
      const free = others.reduce((left, { requests }) =>
        left - (requests[name] ?? 0), has[name] ?? 0);
      if (asked > Math.max(0, free)) return REASON.insufficient(name);
    }
    return undefined;
  }

  #closed({ spec }: v1.Pod, node: v1.Node): string | undefined {
    const isOpenTo = (taint: v1.Taint): boolean =>
      taint.effect === 'PreferNoSchedule'
      || (spec.tolerations ?? []).some((each) => tolerates(each, taint));
    const cordon: v1.Taint =
      { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
    if (node.spec.unschedulable && !isOpenTo(cordon)) return REASON.cordoned;
    return node.spec.taints?.every(isOpenTo) === false
      ? REASON.tainted : undefined;
  }

  /** Counts each Pod once, since its spec does not change. */
  #bookingOf(pod: v1.Pod): Booking {
    const { uid } = pod.metadata;
    const known = this.#bookings.get(uid)
      ?? { requests: podRequests(pod), ports: hostPorts(pod) };
    this.#bookings.set(uid, known);
    return known;
  }

  #hasOf(node: v1.Node): Amounts {
    const { uid, resourceVersion: version } = node.metadata;
    const known = this.#nodes.get(uid);
    if (known?.version === version) return known.has;
    const has = allocatable(node);
    this.#nodes.set(uid, { version, has });
    return has;
  }
}

const books = new Books();

export const filter = (pod: v1.Pod, on: NodeInfo): string | undefined =>
  books.reasonAgainst(pod, on);
