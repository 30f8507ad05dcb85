// Measures main-thread time for a rolling update of 1,000 Pods on 20 nodes,
// from setting the new image until every Pod runs it.

import type { appsv1, Cluster } from '@clusterwright/engine';
import { cpuMs } from '../cpu.ts';
import { deploy, emptyCluster } from '../deployment.ts';
import type { Row } from '../row.ts';

const BUDGET_MS = 2_000;
const REPLICAS = 1_000;

export const row: Row = {
  title: 'a rolling update of 1,000 Pods',
  unit: 'ms',
  ours() {
    const cluster = emptyCluster(20);
    deploy(cluster, REPLICAS);
    return cpuMs(() => rollOut(cluster));
  },
  opponent: { name: 'budget', measure: () => BUDGET_MS },
};

function rollOut(cluster: Cluster): void {
  cluster.kubectl(['set', 'image', 'deployment/web', 'web=busybox:1.37']);
  let seen = 0;
  let isDone = false;
  const isOver = cluster.runUntil(({ journal }) => {
    // Recheck only when the simulation has logged a new event, because the
    // result cannot change otherwise.
    if (journal.length !== seen) {
      seen = journal.length;
      isDone = hasRolledOut(cluster);
    }
    return isDone;
  });
  if (!isOver) throw new Error('the update did not end in time');
}

/** Whether the Deployment's second generation is fully rolled out. */
function hasRolledOut(cluster: Cluster): boolean {
  const { status } = cluster.object<appsv1.Deployment>(
    'deployments.apps', 'default/web',
  )!;
  return status.observedGeneration === 2
    && status.replicas === REPLICAS && status.updatedReplicas === REPLICAS
    && status.availableReplicas === REPLICAS;
}
