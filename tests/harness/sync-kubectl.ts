// Runs kubectl commands synchronously in a simulated cluster.

import assert from 'node:assert/strict';
import type { Cluster } from '@clusterwright/engine';

/** Runs a command to completion and returns its stdout and stderr. If `args` is
 *  a string, it is split at spaces. */
export function kubectl(
  cluster: Cluster,
  args: string | readonly string[],
  stdin?: string,
): string {
  const words = typeof args === 'string' ? args.split(' ') : args;
  const run = cluster.kubectl(words, stdin);
  cluster.runUntil(() => run.result !== undefined, 600_000);
  return `${run.result?.stdout}${run.result?.stderr}`;
}

export function apply(cluster: Cluster, manifest: string): void {
  const said = kubectl(cluster, 'apply -f -', manifest);
  assert.match(said, /^(\S+ (created|configured)\n)+$/);
}
