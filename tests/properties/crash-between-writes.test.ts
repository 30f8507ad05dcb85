// Tests that a controller neither loses nor duplicates anything when it crashes
// between two writes. Each run of a scenario crashes the controller right after
// a different write, before the response arrives.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '@clusterwright/engine';
import { worldOf } from '@clusterwright/grader';
import type { Happening } from '@clusterwright/grader';
import fc from 'fast-check';
import { faultAtRest } from '../harness/workloads/convergence-checker.ts';
import { fixtureOf } from '../harness/workloads/fixture.ts';
import { isLong, playText, scenarioText }
  from '../harness/workloads/generated-scenarios.ts';
import type { Made } from '../harness/workloads/manifests.ts';
import { applied, typed } from '../harness/workloads/generate-steps.ts';

interface Story {
  readonly made: Made;
  readonly controllers: readonly string[];
  /** The kubectl commands to run. The first runs at 12 s. The second runs at 40
   *  s, when the first has taken effect. */
  readonly changes: readonly string[];
  /** The length of the scenario, in seconds. */
  readonly end: number;
}

const STORIES: readonly Story[] = [
  {
    made: { kind: 'Deployment', name: 'web', spec: { replicas: 3 } },
    controllers: ['deployment-controller', 'replicaset-controller'],
    changes: ['set image deployment/web c=busybox:1.37',
      'scale deployment/web --replicas=5'],
    end: 70,
  },
  {
    made: { kind: 'StatefulSet', name: 'db', spec: { replicas: 2 } },
    controllers: ['statefulset-controller'],
    changes: ['set image statefulset/db c=busybox:1.37',
      'scale statefulset/db --replicas=3'],
    end: 70,
  },
  {
    made: {
      kind: 'DaemonSet', name: 'agent',
      spec: { updateStrategy: { type: 'RollingUpdate' } },
    },
    controllers: ['daemon-set-controller'],
    changes: ['set image daemonset/agent c=busybox:1.37',
      'rollout undo daemonset/agent'],
    end: 70,
  },
  {
    made: {
      kind: 'Job', name: 'batch', spec: { completions: 4, parallelism: 2 },
    },
    controllers: ['job-controller'], changes: [], end: 40,
  },
  {
    made: {
      kind: 'CronJob', name: 'tick',
      spec: { schedule: '* * * * *', successfulJobsHistoryLimit: 1 },
    },
    controllers: ['cronjob-controller'], changes: [], end: 120,
  },
];

/** Seconds for which the crashed controller stays down. */
const DOWN = 1;

function textOf(
  { made, changes, end }: Story, crash: readonly Happening[] = [],
): string {
  const happenings = [
    { at: 0, step: applied(made) },
    ...changes.map((line, i) => ({ at: 12 + 28 * i, step: typed(line) })),
    ...crash, { at: end, step: 'expire watches' },
  ];
  return scenarioText(worldOf({ fixture: fixtureOf(1), happenings, rest: 60 }));
}

/** Returns the times, in seconds, at which a controller's writes were
 *  stored. */
function writesOf(cluster: Cluster, controller: string): readonly number[] {
  return [...cluster.entries()].filter((entry) => entry.kind === 'stored'
    && entry.by === controller && entry.resource !== 'events'
    && entry.at > 0).map(({ at }) => at / 1_000_000);
}

const COUNTED = ['pods', 'replicasets.apps', 'controllerrevisions.apps',
  'jobs.batch'];

/** Counts all objects ever created, by resource. */
function createdIn(cluster: Cluster): Readonly<Record<string, number>> {
  const counts = Object.fromEntries(COUNTED.map((each) => [each, 0]));
  for (const entry of cluster.entries()) {
    if (entry.kind !== 'stored' || entry.before !== undefined) continue;
    if (entry.resource in counts) counts[entry.resource]! += 1;
  }
  return counts;
}

const SAMPLE = 4;

function sampled(writes: readonly number[]): readonly number[] {
  const size = isLong ? writes.length : Math.min(SAMPLE, writes.length);
  const some = fc.shuffledSubarray([...writes], {
    minLength: size, maxLength: size,
  });
  return fc.sample(some, { seed: 1, numRuns: 1 })[0]!;
}

for (const story of STORIES) {
  for (const controller of story.controllers) {
    test(`${controller} may crash after any of its writes`, async () => {
      const whole = await playText(textOf(story));
      const writes = writesOf(whole, controller);
      assert.ok(writes.length >= SAMPLE, 'it has something to do');
      const created = createdIn(whole);
      for (const at of sampled(writes)) {
        const text = textOf(story, [
          { at, step: `crash ${controller}` },
          { at: at + DOWN, step: `start ${controller}` },
        ]);
        const cluster = await playText(text);
        assert.deepEqual(createdIn(cluster), created, text);
        assert.equal(await faultAtRest(cluster, 60_000), undefined, text);
      }
    });
  }
}
