// The cluster with all of kubectl, for hosts that have every file at hand.

import { createClusterWithVerbs } from './full-cluster.ts';
import type { Cluster, ClusterOptions } from '../cluster/options.ts';
import { VERBS } from '../kubectl/verbs/index.ts';

/** Boots a cluster and returns it at t = 0. The same options give the same
 *  bytes. */
export function createCluster(options: ClusterOptions = {}): Cluster {
  return createClusterWithVerbs(() => VERBS, options);
}
