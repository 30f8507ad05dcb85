// Tests simulated clients that use keep-alive connections, slow requests or
// retries.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { distinct, ruleOf, WebCluster } from '../../../harness/web-cluster.ts';

test('a standing connection stays until its Pod ends', () => {
  const web = new WebCluster({ replicas: 1 });
  const first = web.pods()[0]!.metadata.name;
  web.send({ keepAliveMs: 600_000 });
  web.must('scale deployment web --replicas=3');
  web.cluster.run('10s');
  const standing = web.during('3s');
  assert.deepEqual(distinct(standing, 'endpoint'), [first]);
  assert.ok(standing.every((request) => ruleOf(request) === undefined));
  // An established connection survives the Pod's removal from the proxy rules.
  web.must(`label pod ${first} app-`);
  web.cluster.run('10s');
  assert.deepEqual(distinct(web.during('3s'), 'endpoint'), [first]);
  web.cluster.kubectl(['delete', 'pod', first]);
  const after = web.during('5s');
  assert.deepEqual(distinct(after, 'outcome'), ['ok']);
  assert.equal(after.filter(ruleOf).length, 1);
  assert.notEqual(after.at(-1)?.endpoint, first);
});

test('a connection is also reopened after a long idle time', () => {
  const web = new WebCluster({ replicas: 2 });
  web.send({ keepAliveMs: 600_000, rate: 0.05 });
  web.cluster.runUntil(() => web.routed().length > 0);
  web.must(`delete pod ${web.routed()[0]!.endpoint}`);
  assert.deepEqual(distinct(web.during('1m'), 'outcome'), ['ok']);
});

/** Returns the outcome of a 5 s request whose Pod is deleted after 1 s. */
function outcomeOfLong(pod: object): string {
  const web = new WebCluster({ replicas: 1, pod });
  web.send({ once: true, latencyMs: 5_000, timeoutMs: 10_000 });
  web.cluster.run('1s');
  web.must('scale deployment web --replicas=0');
  web.cluster.run('10s');
  const [{ outcome, at, sentAt } = assert.fail('no request')] = web.routed();
  return `${outcome} after ${Math.round((at - sentAt) / 1e6)} s`;
}

test('nginx answers a request that it has begun before it ends', () => {
  assert.equal(outcomeOfLong({}), 'ok after 5 s');
});

test('a request is lost with a container that is killed', () => {
  assert.equal(
    outcomeOfLong({ terminationGracePeriodSeconds: 2 }), 'error after 3 s');
});

test('retries hide a dead node from users, at the price of time', () => {
  const web = new WebCluster();
  web.cluster.crash(web.pods()[0]!.spec.nodeName!);
  web.send({ timeoutMs: 200 });
  assert.deepEqual(distinct(web.during('5s'), 'outcome'), ['ok', 'timeout']);
  web.send({ timeoutMs: 200, retries: 20 });
  const tried = web.during('10s');
  assert.deepEqual(distinct(tried, 'outcome'), ['ok']);
  assert.ok(tried.some(({ attempts }) => attempts > 1));
  for (const { attempts, at, sentAt } of tried) {
    assert.equal(Math.floor((at - sentAt) / 200_000), attempts - 1);
  }
});

test('a user gives up after the last retry', () => {
  const { outcome, attempts } = new WebCluster({ replicas: 0 })
    .ask({ retries: 2 });
  assert.deepEqual([outcome, attempts], ['refused', 3]);
});
