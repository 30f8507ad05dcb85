// Reads the ticket sales from each container at the end of a lesson's run. This
// file imports the engine, so only the build and tests may use it.
import type { Cluster, v1 } from '../../../engine/index.ts';
import { lessonCluster } from '../../client/lesson-run.ts';

/** One ticket sale in the example application, parsed from a line of its
 *  database file such as '1 Ada'. */
export interface Sale {
  readonly seat: number;
  readonly passenger: string;
}

export interface ShopPod {
  readonly name: string;
  readonly node: string;
  readonly ip: string;
  /** The sales that the Pod's `tickets` container reads from its database.
   *  Absent if the Pod has no such container. */
  readonly heard?: readonly Sale[];
  /** The sales stored in the Pod's `db` container. Absent if the Pod has no
   *  such container. */
  readonly kept?: readonly Sale[];
}

/** The shell commands that print the example application's ticket sales, keyed
 *  by the container in which they run. */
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

/** Runs the scenario and returns its Pods with their sales, sorted by node. */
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
