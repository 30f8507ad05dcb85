// Asks the containers of a lesson's ticket shop what they know at the end of
// its run. This file needs the engine, so only the build and tests read it.
import type { Cluster, v1 } from '../../../engine/index.ts';
import { lessonCluster } from '../../client/lesson-run.ts';

/** Line of a database's file: '1 Ada'. */
export interface Sale {
  readonly seat: number;
  readonly passenger: string;
}

export interface ShopPod {
  readonly name: string;
  readonly node: string;
  readonly ip: string;
  /** Sales that its container `tickets` hears of when it asks its database;
   *  absent if it has no such container. */
  readonly heard?: readonly Sale[];
  /** Sales in the volume of its container `db`; absent if it has none. */
  readonly kept?: readonly Sale[];
}

/** Commands that print the sales, by the container in which they run. */
const READS = {
  tickets: 'wget -qO- $DB:5432/seats', db: 'cat /data/seats',
} as const;

async function salesIn(
  cluster: Cluster, { metadata, spec }: v1.Pod, container: keyof typeof READS,
): Promise<readonly Sale[] | undefined> {
  if (!spec.containers.some(({ name }) => name === container)) return undefined;
  const run = cluster.kubectl([
    'exec', metadata.name, '-c', container, '--', 'sh', '-c', READS[container],
  ]);
  await cluster.runUntilAsync(() => run.result !== undefined);
  if (run.result?.code !== 0) {
    throw new Error(`Ledgers: ${container} of ${metadata.name}: ${run.stderr}`);
  }
  return run.stdout.split('\n').filter((line) => line !== '').map((line) => {
    const [seat, passenger = ''] = line.split(' ');
    return { seat: Number(seat), passenger };
  });
}

/** Gives the Pods in the order of their nodes. */
export async function shopOf(scenario: string): Promise<readonly ShopPod[]> {
  const cluster = await lessonCluster(scenario);
  const pods: ShopPod[] = [];
  for (const pod of cluster.objects<v1.Pod>('pods')) {
    const heard = await salesIn(cluster, pod, 'tickets');
    const kept = await salesIn(cluster, pod, 'db');
    pods.push({
      name: pod.metadata.name, node: pod.spec.nodeName ?? '',
      ip: pod.status.podIP ?? '', ...(heard && { heard }),
      ...(kept && { kept }),
    });
  }
  return pods.sort((a, b) => a.node.localeCompare(b.node));
}
