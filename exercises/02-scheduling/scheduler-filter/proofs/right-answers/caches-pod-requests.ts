// A class that caches each Pod's requests, and each node's allocatable
// resources until the node changes.

import type { v1 } from '#engine';
import {
  allocatable, fitsNode, hostPorts, isFinished, podRequests, portsClash,
  tolerates,
} from '#engine';
import type { Amounts, HostPort } from '#engine';
import { REASON } from '../../contract.ts';
import type { NodeInfo } from '../../contract.ts';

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

  /** Caching by UID is safe, because these fields of a Pod do not change. */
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
