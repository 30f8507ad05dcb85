// Tests that workloads converge to their specs, under random user commands and
// faults.

import { test } from 'node:test';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import { faultAtRest } from '../harness/workloads/convergence-checker.ts';
import { fixtures } from '../harness/workloads/fixture.ts';
import { assertInWorlds, madeWorld }
  from '../harness/workloads/generated-scenarios.ts';
import type { MadeWorld } from '../harness/workloads/generated-scenarios.ts';
import type { Made } from '../harness/workloads/manifests.ts';
import { applied, controlTrouble, deedsOn, nodeTrouble }
  from '../harness/workloads/generate-steps.ts';

/** Seconds to allow for convergence: enough for any request timeout, node
 *  outage and backoff to end. */
const REST = 900;

const replicas = fc.integer({ min: 0, max: 4 });

interface Kind {
  readonly made: Arbitrary<Made>;
  readonly controllers: readonly string[];
}

const KINDS: Readonly<Record<string, Kind>> = {
  Deployment: {
    made: replicas.map((count) =>
      ({ kind: 'Deployment', name: 'web', spec: { replicas: count } })),
    controllers: ['deployment-controller', 'replicaset-controller'],
  },
  ReplicaSet: {
    made: replicas.map((count) =>
      ({ kind: 'ReplicaSet', name: 'set', spec: { replicas: count } })),
    controllers: ['replicaset-controller'],
  },
  StatefulSet: {
    made: fc.record({
      replicas,
      podManagementPolicy: fc.constantFrom('OrderedReady', 'Parallel'),
    }).map((spec) => ({ kind: 'StatefulSet', name: 'db', spec })),
    controllers: ['statefulset-controller'],
  },
  DaemonSet: {
    made: fc.constantFrom({ maxUnavailable: 1 },
      { maxUnavailable: 0, maxSurge: 1 }).map((rollingUpdate) => ({
      kind: 'DaemonSet', name: 'agent',
      spec: { updateStrategy: { type: 'RollingUpdate', rollingUpdate } },
    })),
    controllers: ['daemon-set-controller'],
  },
  Job: {
    made: fc.record({
      completions: fc.integer({ min: 1, max: 5 }),
      parallelism: fc.integer({ min: 1, max: 3 }),
      completionMode: fc.constantFrom('NonIndexed', 'Indexed'),
      backoffLimit: fc.constant(99),
    }).map((spec) => ({ kind: 'Job', name: 'batch', spec })),
    controllers: ['job-controller'],
  },
  CronJob: {
    made: fc.constantFrom('Allow', 'Forbid', 'Replace')
      .map((concurrencyPolicy) => ({
        kind: 'CronJob', name: 'tick',
        spec: { schedule: '* * * * *', concurrencyPolicy },
      })),
    controllers: ['cronjob-controller', 'job-controller'],
  },
};

function worldsWith({ made, controllers }: Kind): Arbitrary<MadeWorld> {
  return made.chain((object) => fc.record({
    fixture: fixtures,
    deeds: fc.array(deedsOn(object), { minLength: 1, maxLength: 5 }),
    troubles: fc.array(fc.oneof(controlTrouble(controllers), nodeTrouble),
      { maxLength: 4 }),
  }).map(({ fixture, deeds, troubles }) => madeWorld({
    fixture, rest: REST,
    parts: [[{ at: 0, step: applied(object) }], ...deeds, ...troubles],
  })));
}

for (const [name, kind] of Object.entries(KINDS)) {
  test(`a ${name} comes to rest with what it asks for`, () =>
    assertInWorlds({ worlds: worldsWith(kind), count: 7, longCount: 150 },
      (cluster) => faultAtRest(cluster, REST * 1_000)));
}
