// Resource usage statistics for containers. The kubelet reads them from the
// simulated node and passes them to the metrics server.
// Upstream: the kubelet's /metrics/resource. Here, CPU time covers the last
// complete window instead of accumulating from the container's start.

import type { Key, Millis } from '../api/meta.ts';

/** The length of the windows over which CPU time is measured. The first window
 *  starts with the cluster. */
export const CPU_WINDOW_MS: Millis = 15_000;

export interface StatsRequest {
  readonly stats: 'all';
}

/** The resource usage of a running container. */
export interface ContainerStats {
  readonly pod: Key;
  readonly container: string;
  /** The start time, in milliseconds since the cluster started. */
  readonly startedAt: Millis;
  /** The CPU time used in the last complete window. */
  readonly cpuMs: Millis;
  /** The memory in use, in bytes. */
  readonly memory: number;
}
