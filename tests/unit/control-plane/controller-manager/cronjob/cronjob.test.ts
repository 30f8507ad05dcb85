// Tests CronJobs in a full cluster: their schedules, time zones and Events.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster } from '@clusterwright/engine';
import type * as batchv1
  from '../../../../../engine/machinery/api/batchv1.ts';
import { apply, kubectl } from '../../../../harness/sync-kubectl.ts';

function cronJobOf(spec: object, command = 'date'): string {
  const container = {
    name: 'c', image: 'busybox:1.36', command: ['sh', '-c', command],
  };
  const template = {
    spec: { restartPolicy: 'Never', containers: [container] },
  };
  return JSON.stringify({
    apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'tick' },
    spec: { ...spec, jobTemplate: { spec: { template } } },
  });
}

const EPOCH = '2026-11-21T09:30:00Z';
const SCHEDULED = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

/** Lists the scheduled times of the existing Jobs. */
function timesIn(cluster: Cluster): readonly (string | undefined)[] {
  return cluster.objects<batchv1.Job>('jobs.batch').map(({ metadata }) =>
    metadata.annotations?.[SCHEDULED]).sort();
}

test('a CronJob goes by the clock of its time zone', () => {
  const cluster = createCluster({ epoch: EPOCH });
  apply(cluster, cronJobOf({
    schedule: '45 10 * * *', timeZone: 'Europe/Berlin',
  }));
  cluster.run('20m');
  assert.deepEqual(timesIn(cluster), ['2026-11-21T10:45:00+01:00']);
});

test('the server refuses a time zone that there is not', () => {
  const cluster = createCluster({ epoch: EPOCH });
  for (const [timeZone, schedule, text] of [
    ['No/Where', '0 3 * * *', 'spec.timeZone: Invalid value: "No/Where": '
      + 'unknown time zone No/Where'],
    ['Local', '0 3 * * *', 'timeZone must be an explicit time zone'],
    ['UTC', 'TZ=Asia/Tokyo 0 3 * * *', 'cannot use TZ or CRON_TZ in schedule'],
  ] as const) {
    const said = kubectl(cluster, 'apply -f -',
      cronJobOf({ timeZone, schedule }));
    assert.ok(said.includes(text), said);
  }
});

test('@every counts from the last time', () => {
  const cluster = createCluster({ epoch: EPOCH });
  apply(cluster, cronJobOf({ schedule: '@every 7m' }));
  const [{ metadata: { creationTimestamp } } = assert.fail()]
    = cluster.objects<batchv1.CronJob>('cronjobs.batch');
  cluster.run('15m');
  const begin = Date.parse(creationTimestamp);
  assert.deepEqual(timesIn(cluster), [7, 14].map((minutes) =>
    new Date(begin + minutes * 60_000).toISOString().replace('.000', '')));
});

test('a CronJob tells that it missed very many times, and makes up for one',
  () => {
    const cluster = createCluster({ epoch: EPOCH });
    apply(cluster, cronJobOf({ schedule: '* * * * *', suspend: true }));
    cluster.run('2h');
    kubectl(cluster, 'patch cronjob tick -p {"spec":{"suspend":false}}');
    cluster.run('5s');
    assert.equal(timesIn(cluster).length, 1);
    assert.match(kubectl(cluster, 'get events'),
      /Warning +TooManyMissedTimes .* too many missed start times\. Set or/);
  });

test('a CronJob with another schedule makes up for none of its past times',
  () => {
    const cluster = createCluster({ epoch: EPOCH });
    apply(cluster, cronJobOf({ schedule: '0 3 * * *' }));
    cluster.run('40m');
    kubectl(cluster, ['patch', 'cronjob', 'tick', '-p',
      '{"spec":{"schedule":"*/15 * * * *"}}']);
    cluster.run('1m');
    assert.deepEqual(timesIn(cluster), []);
    cluster.run('5m');
    assert.deepEqual(timesIn(cluster), ['2026-11-21T10:15:00Z']);
  });

test('a CronJob tells of a Job that somebody made from it', () => {
  const cluster = createCluster({ epoch: EPOCH });
  apply(cluster, cronJobOf({ schedule: '* * * * *' }, 'sleep 30'));
  cluster.run('70s');
  assert.doesNotMatch(kubectl(cluster, 'get events'), /UnexpectedJob/);
  kubectl(cluster, 'create job mine --from=cronjob/tick');
  cluster.run('2s');
  assert.match(kubectl(cluster, 'get events'), /Warning +UnexpectedJob .*mine/);
});

test('a CronJob tells that a Job is gone that still ran', () => {
  const cluster = createCluster({ epoch: EPOCH });
  apply(cluster, cronJobOf({ schedule: '* * * * *' }, 'sleep 600'));
  cluster.run('70s');
  const [job] = cluster.objects('jobs.batch');
  kubectl(cluster, `delete job ${job!.metadata.name}`);
  cluster.run('2s');
  assert.match(kubectl(cluster, 'get events'),
    /Normal +MissingJob .* Active job went missing: tick-/);
});
