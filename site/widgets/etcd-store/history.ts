// Reads the changes in each etcd revision of a lesson's simulated run. This
// file imports the engine, so only the build and tests may use it.
import { columnsOf, formatTime, parseTime } from '../../../engine/index.ts';
import type { Cluster } from '../../../engine/index.ts';
import type {
  Change, EtcdKey, KeyValue, RangeResult, Revision,
} from '../../../engine/entry/mvcc-store.ts';
import { lessonCluster } from '../../client/lesson-run.ts';
import { ask } from '../panel/send-request.ts';
import type { History, Write } from './read-key.ts';

/** The range of all Kubernetes keys. '0' is the character after '/'. */
const REGISTRY = { from: '/registry/', to: '/registry0' };
const NO_EPOCH = '1970-01-01T00:00:00Z';

async function keysAt(
  cluster: Cluster, at: Revision,
): Promise<ReadonlyMap<EtcdKey, KeyValue>> {
  const { ok } = await ask<{ readonly ok?: RangeResult }>(
    cluster, 'etcd', { range: { ...REGISTRY, at } });
  if (ok === undefined) throw new Error(`Store: etcd has no revision ${at}`);
  return new Map(ok.found.map((each) => [each.key, each]));
}

/** Lists the etcd writes made by a lesson's scenario, preceded by the last
 *  write of the cluster's startup. */
function writesOf(cluster: Cluster, epoch: string): readonly Write[] {
  const stored = [...cluster.entries()]
    .filter((entry) => entry.kind === 'stored');
  const before = stored.findLastIndex(({ index }) => index < cluster.bootEnd);
  return stored.slice(Math.max(0, before)).map((entry) => {
    const { actor, what, object } = columnsOf(entry);
    const date = formatTime(parseTime(epoch) + entry.at / 1_000);
    return {
      revision: entry.rv, deed: `${actor} ${what} ${object}`,
      clock: date.slice(date.indexOf('T') + 1, -1),
    };
  });
}

export async function historyOf(scenario: string): Promise<History> {
  const cluster = await lessonCluster(scenario);
  const epoch = /^cluster .*\bepoch=(\S+)/m.exec(scenario)?.[1] ?? NO_EPOCH;
  const writes = writesOf(cluster, epoch);
  const [first, last] = [writes[0]!.revision, writes.at(-1)!.revision];
  const atFirst = await keysAt(cluster, first);
  const changes: Change[] = [];
  let before = atFirst;
  for (let revision = first + 1; revision <= last; revision += 1) {
    const after = await keysAt(cluster, revision);
    for (const [key, now] of after) {
      if (now.modRevision === revision) changes.push({ revision, key, now });
    }
    for (const key of before.keys()) {
      if (!after.has(key)) changes.push({ revision, key });
    }
    before = after;
  }
  const keys = [...new Set(changes.map(({ key }) => key))].sort();
  const older = keys.flatMap((key) => atFirst.get(key) ?? [])
    .map((now): Change => ({ revision: now.modRevision, key: now.key, now }))
    .sort((a, b) => a.revision - b.revision);
  return { first, last, keys, writes, changes: [...older, ...changes] };
}
