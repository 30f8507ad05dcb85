// Figures that a machine has of its containers: the kubelet hands them on to
// whoever collects metrics.
// Upstream: the kubelet's /metrics/resource. Different: CPU time is told for
// the last whole window, not from the container's start.

import type { Key, Millis } from '../api/meta.ts';

/** Length of the windows in which CPU time is counted. The first begins with
 *  the cluster. */
export const CPU_WINDOW_MS: Millis = 15_000;

export interface StatsRequest {
  readonly stats: 'all';
}

/** Figures of a running container. */
export interface ContainerStats {
  readonly pod: Key;
  readonly container: string;
  /** Milliseconds since the cluster began. */
  readonly startedAt: Millis;
  /** CPU time that it used in the last whole window. */
  readonly cpuMs: Millis;
  /** Memory in bytes. */
  readonly memory: number;
}
