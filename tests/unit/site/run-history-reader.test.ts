// Tests reading a run's history at any point in time.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Change, RunHistory, PodThing }
  from '../../../site/run-history/format.ts';
import {
  beatsBefore, dotsAt, lastBeat, FilmReader,
} from '../../../site/run-history/reader.ts';

const POD: PodThing = {
  kind: 'pod', fill: 'pending', word: 'Pending', restarts: 0, cpu: 0,
  memory: 0,
};

function filmWith(more: Partial<RunHistory>): RunHistory {
  return {
    from: 0, to: 100_000, changes: [], beats: {}, users: [], ...more,
  };
}

/** A reference implementation that replays all changes up to `t`. */
function replayed(changes: readonly Change[], t: number): [string, unknown][] {
  const things = new Map<string, unknown>();
  for (const [at, name, thing] of changes) {
    if (at > t) break;
    if (thing === null) things.delete(name);
    else things.set(name, thing);
  }
  return [...things];
}

test('a thing is there from its change on, until it is gone', () => {
  const reel = new FilmReader(filmWith({
    changes: [[10, 'pod/web', POD], [20, 'pod/web', null]],
  }));
  assert.equal(reel.at(9).size, 0);
  assert.deepEqual([...reel.at(10)], [['pod/web', POD]]);
  assert.equal(reel.at(20).size, 0);
  assert.equal(reel.at(19).get('pod/web'), POD);
});

test('the same moment shows the same, wherever the playhead was', () => {
  const changes = Array.from({ length: 1_000 }, (_, index): Change => (
    [index, `pod/${index * 7 % 90}`, index % 3 === 0 ? null
      : { ...POD, restarts: index }]
  ));
  const reel = new FilmReader(filmWith({ changes }));
  for (const t of [999, 0, 500, 499, 501, 63, 64, 65, 998, 3, 700]) {
    assert.deepEqual([...reel.at(t)], replayed(changes, t), `at ${t}`);
  }
});

test('nothing new is made while nothing has changed', () => {
  const reel = new FilmReader(filmWith({ changes: [[10, 'pod/web', POD]] }));
  assert.equal(reel.at(11), reel.at(5_000));
});

test('a request counts from the moment it is sent', () => {
  const users = {
    name: 'passengers', service: 'service/web',
    asks: [[0, 5, 'pod/a', 1], [10, 1_010, 'pod/b', 0], [20, 25, 'pod/a', 1]],
  } as const;
  const reel = new FilmReader(filmWith({ users: [users] }));
  assert.deepEqual(reel.tallyAt(users, 10), { asked: 1, unanswered: 0 });
  assert.deepEqual(reel.tallyAt(users, 11), { asked: 2, unanswered: 1 });
  assert.deepEqual(reel.tallyAt(users, 90), { asked: 3, unanswered: 1 });
});

test('a dot travels, then it has arrived or is lost', () => {
  const users = {
    name: 'passengers', service: 'service/web',
    asks: [[0, 5, 'pod/a', 1], [0, 1_000, 'pod/b', 0]],
  } as const;
  const places = (t: number) => dotsAt(users, t, 100)
    .map(({ pod, way, isLost }) => `${pod} ${way}${isLost ? ' lost' : ''}`);
  assert.deepEqual(places(50), ['pod/b 0.5', 'pod/a 0.5']);
  assert.deepEqual(places(100), ['pod/b 1 lost']);
  assert.deepEqual(places(999), ['pod/b 1 lost']);
  assert.deepEqual(places(1_000), []);
});

test('a node\'s renewals are those of the time before', () => {
  const film = filmWith({ beats: { 'node-1': [0, 10, 20, 30] } });
  assert.deepEqual(beatsBefore(film, 'node-1', 20, 15), [10, 20]);
  assert.equal(lastBeat(film, 'node-1', 29), 20);
  assert.equal(lastBeat(film, 'node-1', -1), undefined);
  assert.equal(lastBeat(film, 'node-9', 50), undefined);
});
