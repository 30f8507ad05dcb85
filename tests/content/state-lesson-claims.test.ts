// Checks the interactive panels and the claims in the lessons on Pods, etcd and
// API request handling against the lessons' simulated clusters.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import type { v1 } from '@clusterwright/engine';
import type { RangeResult } from '../../engine/entry/mvcc-store.ts';
import { MANIFESTS, SENDERS }
  from '../../site/widgets/request-pipeline/sample-requests.ts';
import { refuserOf } from '../../site/widgets/request-pipeline/captions.ts';
import { visit, visitsOf }
  from '../../site/widgets/request-pipeline/send-requests.ts';
import { shopOf } from '../../site/widgets/ticket-databases/read-sales.ts';
import { answersOf } from '../../site/widgets/ticket-databases/view.ts';
import { lessonCluster } from '../../site/client/lesson-run.ts';
import { ask } from '../../site/widgets/panel/send-request.ts';
import { yamlLines } from '../../site/widgets/player/yaml.ts';
import { historyOf } from '../../site/widgets/etcd-store/history.ts';
import { lookInto, storeOf } from '../../site/widgets/etcd-store/read-key.ts';
import { SCENARIOS } from './runs.ts';
import { TIMETABLE } from './state-prediction-answers.ts';

interface Answer {
  readonly ok?: RangeResult;
  readonly refused?: string;
}

const STORE = SCENARIOS.get('one-timetable')!;
const DOOR = SCENARIOS.get('guarded')!;
const EDITOR = SENDERS.find(({ account }) => account === 'editor')!;

test('the panel\'s store answers each read as the run\'s etcd does, after each '
  + 'compaction', async () => {
  const history = await historyOf(STORE);
  const { first, last, keys } = history;
  const cluster = await lessonCluster(STORE);
  const store = storeOf(history);
  for (let upTo = first; upTo <= last; upTo += 1) {
    store.compact(upTo);
    await ask(cluster, 'etcd', { compact: upTo });
    for (const key of keys) {
      for (let at = first; at <= last; at += 1) {
        const { ok, refused } = await ask<Answer>(
          cluster, 'etcd', { range: { from: key, at } });
        const { found, error } = lookInto(store, history, key, at);
        assert.deepEqual(found, ok?.found[0], `${key} at ${at}`);
        assert.equal(error !== undefined, refused === 'compacted');
      }
    }
  }
});

test('the timetable has the revisions that the lesson names, and a second life',
  async () => {
    const { changes, writes } = await historyOf(STORE);
    assert.deepEqual(changes.filter(({ key }) => key === TIMETABLE).map(
      ({ revision, now }) => [revision, now?.createRevision, now?.version],
    ), [
      [41, 41, 1], [45, 41, 2], [47, 41, 3], [49, undefined, undefined],
      [50, 50, 1],
    ]);
    const minutes = [41, 45].map((at) => (
      writes.find(({ revision }) => revision === at)!.clock.slice(0, 5)));
    assert.deepEqual(minutes, ['12:04', '12:05']);
  });

test('a compaction forgets the values that were overwritten, and no others',
  async () => {
    const history = await historyOf(STORE);
    const store = storeOf(history);
    store.compact(47);
    const { forgotten } = lookInto(store, history, TIMETABLE, 47);
    assert.deepEqual(forgotten.map(({ revision }) => revision),
      [40, 41, 42, 44, 45]);
  });

test('each request stops at the first guard that objects', async () => {
  const ends = (await visitsOf(DOOR)).map((own) => own.map((each) => (
    `${each.code} ${refuserOf(each) ?? 'stored'}`)));
  const thrice = (end: string): string[] => [end, end, end];
  assert.deepEqual(ends, [
    thrice('403 authorization'), thrice('401 authentication'),
    thrice('403 authorization'),
    ['201 stored', '403 validating admission', '422 validation'],
  ]);
});

test('the stored lines are etcd\'s, each with the guard that added it',
  async () => {
    const cluster = await lessonCluster(DOOR);
    const { lines } = await visit(cluster, EDITOR, MANIFESTS[0]!);
    const [created] = [...cluster.entries()].filter((entry) => (
      entry.kind === 'stored')).filter(({ key }) => key === 'default/web');
    assert.deepEqual(lines.map(({ text }) => text), yamlLines(created!.after));
    assert.deepEqual(lines.filter(({ by }) => !by).map(({ text }) => text),
      yamlLines(MANIFESTS[0]!.body));
    const adders = (part: string): unknown[] => lines
      .filter(({ text }) => text.includes(part)).map(({ by }) => by);
    assert.deepEqual(adders('GracePeriodSeconds: 30'), ['defaulting']);
    assert.deepEqual(adders('tolerationSeconds: 300'),
      ['mutating admission', 'mutating admission']);
    assert.deepEqual(adders(' uid: '), ['validation']);
    assert.deepEqual(adders('resourceVersion'), ['store']);
  });

test('the guards that no lesson\'s request meets are named, too', async () => {
  const cluster = await lessonCluster(DOOR);
  const [pod] = MANIFESTS;
  const { spec } = pod!.body as v1.Pod;
  const ends: string[] = [];
  for (const own of [
    { ...spec, containers: 'web' }, { ...spec, serviceAccountName: 'nobody' },
    spec, spec,
  ]) {
    const body = { ...pod!.body, spec: own };
    const each = await visit(cluster, EDITOR, { ...pod!, body });
    ends.push(`${each.code} ${refuserOf(each) ?? 'stored'}`);
  }
  assert.deepEqual(ends, [
    '400 defaulting', '403 mutating admission', '201 stored', '409 store',
  ]);
});

test('three databases sell one seat three times, and one database once',
  async () => {
    const together = await shopOf(SCENARIOS.get('shop-with-database')!);
    assert.deepEqual(answersOf(together).toSorted(), ['Ada', 'Ben', 'Cem']);
    const apart = await shopOf(SCENARIOS.get('shop-apart')!);
    assert.deepEqual(answersOf(apart), ['Ada']);
    assert.equal(apart.filter(({ heard }) => heard).length, 3);
    assert.deepEqual(apart.flatMap(({ kept = [] }) => kept)
      .map(({ seat }) => seat), [1, 2, 3]);
  });
