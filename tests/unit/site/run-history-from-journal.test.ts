// Tests converting the simulation's event log into the history that figures
// replay.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../engine/index.ts';
import type { Cluster } from '../../../engine/index.ts';
import { filmOf } from '../../../site/run-history/from-journal.ts';
import type { RunHistory, PodThing } from '../../../site/run-history/format.ts';
import { FilmReader } from '../../../site/run-history/reader.ts';

const SECOND = 1_000;

function shown(film: RunHistory, t: number, name: string): unknown {
  return new FilmReader(film).at(t).get(name);
}

function withPod(more: object = {}): Cluster {
  const cluster = createCluster({ nodes: 2, seed: 1 });
  cluster.kubectl(['apply', '-f', '-'], JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27' }], ...more },
  }));
  cluster.run('10s');
  return cluster;
}

test('a Pod goes from empty to full, on the node that it got', () => {
  const film = filmOf(withPod().entries(), { to: 10 * SECOND });
  const fills = film.changes.flatMap(([, name, thing]) => (
    name === 'pod/web' ? (thing as PodThing).fill : []));
  assert.deepEqual(fills, ['pending', 'starting', 'ready']);
  const web = shown(film, film.to, 'pod/web') as PodThing;
  assert.match(web.node ?? '', /^node-[12]$/);
});

test('a Pod that no node takes has the scheduler\'s own reason', () => {
  const cluster = withPod({ nodeSelector: { disk: 'fast' } });
  const film = filmOf(cluster.entries(), { to: 10 * SECOND });
  const web = shown(film, film.to, 'pod/web') as PodThing;
  assert.match(web.why ?? '', /^0\/2 nodes are available: /);
  assert.equal(web.node, undefined);
});

test('a machine is off from its crash until it starts', () => {
  const cluster = withPod();
  cluster.crash('node-2');
  cluster.run('5s');
  cluster.start('node-2');
  cluster.run('5s');
  const film = filmOf(cluster.entries(), { to: 20 * SECOND });
  assert.equal(shown(film, 9 * SECOND, 'down/node-2'), undefined);
  assert.deepEqual(shown(film, 12 * SECOND, 'down/node-2'), {
    kind: 'down', what: 'crash', since: 10 * SECOND,
  });
  assert.equal(shown(film, 16 * SECOND, 'down/node-2'), undefined);
});

test('what was before the beginning is told once, as it was then', () => {
  const entries = [...withPod().entries()];
  const film = filmOf(entries, { from: 9 * SECOND, to: 10 * SECOND });
  const told = film.changes.filter(([, name]) => name === 'pod/web');
  assert.deepEqual(told.map(([, , thing]) => (thing as PodThing).fill),
    ['ready']);
});

test('it shows all that somebody made, whatever its name and namespace', () => {
  const cluster = createCluster({ nodes: 1, seed: 1 });
  for (const line of [
    'run kube-thing --image=nginx', 'run dns --image=nginx -n kube-system',
    'create service clusterip kube-dns --tcp=53',
  ]) cluster.kubectl(line.split(' '));
  cluster.run('5s');
  const film = filmOf(cluster.entries(), { to: 5 * SECOND });
  const names = [...new FilmReader(film).at(film.to).keys()]
    .filter((name) => /^(pod|service)\//.test(name));
  assert.deepEqual(names.sort(),
    ['pod/kube-system/dns', 'pod/kube-thing', 'service/kube-dns']);
});

test('an author chooses what it shows', () => {
  const film = filmOf(withPod().entries(), {
    to: 10 * SECOND, objects: ['node/node-1', 'pod/web'],
  });
  const names = film.changes.map(([, name]) => name);
  assert.ok(names.includes('node/node-1'));
  assert.ok(!names.includes('node/node-2'));
});
