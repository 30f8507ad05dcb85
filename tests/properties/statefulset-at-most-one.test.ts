// Tests that two Pods of a StatefulSet never run under the same name at once.
// The only exception is force-deleting a Pod on an unreachable node, which
// frees the name while the Pod is still running.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { v1 } from '@clusterwright/engine';
import fc from 'fast-check';
import { apply, kubectl } from '../harness/sync-kubectl.ts';
import { fixtures, NODES } from '../harness/workloads/fixture.ts';
import { assertInWorlds, madeWorld }
  from '../harness/workloads/generated-scenarios.ts';
import { manifestOf } from '../harness/workloads/manifests.ts';
import { applied, controlTrouble, deedsOn, moment, nodeTrouble }
  from '../harness/workloads/generate-steps.ts';
import { twinIn } from '../harness/workloads/duplicate-pods.ts';

/** Seconds needed for an unreachable node's Pods to be evicted and
 *  recreated. */
const REST = 420;

const set = fc.record({
  replicas: fc.integer({ min: 1, max: 3 }),
  podManagementPolicy: fc.constantFrom('OrderedReady', 'Parallel'),
}).map((spec) => ({ kind: 'StatefulSet', name: 'db', spec }));

/** Partitions a running node from the API server, and later heals the
 *  partition. */
const silence = fc.record({
  at: moment, node: fc.constantFrom(...NODES),
  time: fc.constantFrom(20, 70, 400),
}).map(({ at, node, time }) => [
  { at, step: `partition ${node} | kube-apiserver` },
  { at: at + time, step: 'heal' },
]);

const worlds = set.chain((made) => fc.record({
  fixture: fixtures,
  deeds: fc.array(deedsOn(made), { minLength: 1, maxLength: 5 }),
  troubles: fc.array(fc.oneof(controlTrouble(['statefulset-controller']),
    nodeTrouble, silence, silence), { minLength: 1, maxLength: 4 }),
}).map(({ fixture, deeds, troubles }) => madeWorld({
  fixture, rest: REST,
  parts: [[{ at: 0, step: applied(made) }], ...deeds, ...troubles],
})));

test('no two Pods of a StatefulSet run under one name at one time', () =>
  assertInWorlds({ worlds, count: 12, longCount: 400 }, async (cluster) => {
    await cluster.runAsync(REST * 1_000);
    return twinIn(cluster);
  }));

test('a Pod deleted by force on a silent machine runs on beside the next one',
  () => {
    const cluster = createCluster({ nodes: 2, seed: 1 });
    const spec = { replicas: 1 };
    apply(cluster, manifestOf({ kind: 'StatefulSet', name: 'db', spec }));
    cluster.runUntil('converged');
    const { nodeName } = cluster.object<v1.Pod>('pods', 'default/db-0')!.spec;
    cluster.partition([nodeName!], ['kube-apiserver']);
    kubectl(cluster, `cordon ${nodeName}`);
    kubectl(cluster, 'delete pod db-0 --force --grace-period=0');
    cluster.run('20s');
    assert.match(twinIn(cluster) ?? '',
      new RegExp(`default/db-0 c starts on .* still runs on shim/${nodeName}`));
  });
