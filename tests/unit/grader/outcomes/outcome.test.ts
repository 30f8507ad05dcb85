// Tests extracting a run's user-visible outcome from the simulation's event
// log.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEntry } from '@clusterwright/engine';
import {
  otherAnswers, outcomeOf,
} from '../../../../grader/outcomes/index.ts';
import type { Outcome } from '../../../../grader/outcomes/index.ts';

/** Builds an outcome from partial entries that have only the fields outcomeOf()
 *  reads. */
const read = (entries: readonly object[]): Outcome =>
  outcomeOf(entries as JournalEntry[], 9);

const stored = (seconds: number, after?: object, resource = 'pods') => ({
  kind: 'stored', resource, key: 'default/web', at: seconds * 1e6, after,
});
const pod = (metadata: object, status: object = {}) =>
  ({ kind: 'Pod', metadata: { name: 'web', ...metadata }, status });
const textsOf = ({ courses }: Outcome, name: string): unknown[] =>
  courses.get(name)!.map(({ at, text }) =>
    [at, text && JSON.parse(text) as unknown]);

test('what chance decides is no change', () => {
  const outcome = read([
    stored(1, pod({ uid: 'a', resourceVersion: '1' })),
    stored(2, pod({ uid: 'b', resourceVersion: '2' }, { podIP: '10.0.0.1' })),
  ]);
  assert.deepEqual(textsOf(outcome, 'pods default/web'),
    [[1, { kind: 'Pod', metadata: { name: 'web' }, status: {} }]]);
});

test('conditions stand in any order, and one of them is free', () => {
  const [ready, made, free] = ['Ready', 'Initialized',
    'PodReadyToStartContainers'].map((type) => ({ type, status: 'True' }));
  const outcome = read([
    stored(1, pod({}, { conditions: [ready, made] })),
    stored(2, pod({}, { conditions: [free, made, ready] })),
  ]);
  assert.equal(textsOf(outcome, 'pods default/web').length, 1);
});

test('an object that goes leaves the state that it had last', () => {
  const outcome = read([
    stored(1, pod({}, { phase: 'Running' })),
    stored(2, pod({ deletionTimestamp: 'now' }, { phase: 'Failed' })),
    stored(6, undefined),
  ]);
  const last = { kind: 'Pod', metadata: { isLeaving: true, name: 'web' },
    status: { phase: 'Failed' } };
  assert.deepEqual(textsOf(outcome, 'pods default/web').slice(1),
    [[2, last], [6, '']]);
  assert.deepEqual(textsOf(outcome, 'last state of pods default/web'),
    [[6, last]]);
});

test('an object that was there for a moment leaves nothing', () => {
  const { courses } = read([
    stored(1, pod({}, { phase: 'Running' })), stored(3, undefined),
  ]);
  assert.equal(courses.has('last state of pods default/web'), false);
});

test('Events and Leases are nothing that users wait for', () => {
  const { courses } = read([
    stored(1, pod({}), 'events'),
    stored(1, pod({}), 'leases.coordination.k8s.io'),
  ]);
  assert.equal(courses.size, 0);
});

test('a container that is started again beside its old one is seen', () => {
  const process = (seconds: number, what: string, exitCode?: number) => ({
    kind: 'process', pod: 'default/web', container: 'app', what, exitCode,
    at: seconds * 1e6,
  });
  const outcome = read([
    process(1, 'started'), process(2, 'started'), process(3, 'signalled'),
    process(4, 'exited', 0), process(5, 'exited', 137),
  ]);
  assert.deepEqual(textsOf(outcome, 'process default/web app'), [
    [1, '1 running'], [2, '2 running'], [4, '1 running'],
    [5, 'ended with 137'],
  ]);
});

test('a write that nobody could want is seen, a lost race is not', () => {
  const refused = (key: string, reason: string, actor = 'mine') => ({
    kind: 'request', actor, key, reason, code: 409, sentAt: 1e6, at: 1e6,
    request: { verb: 'create', resource: 'pods' },
  });
  const { courses } = outcomeOf([
    refused('a/web', 'AlreadyExists'), refused('b/web', 'Conflict'),
    refused('c/web', 'AlreadyExists', 'kubectl'),
  ] as unknown as JournalEntry[], 9, 'mine');
  assert.deepEqual([...courses.keys()], ['refusal pods a/web']);
});

test('somebody who asks without end is seen, once nothing happens', () => {
  const asking = (times: number, at: number) => outcomeOf(
    Array.from({ length: times }, () => ({
      kind: 'request', actor: 'mine', sentAt: at * 1e6,
      request: { verb: 'get' },
    })) as unknown as JournalEntry[], 90, 'mine');
  assert.deepEqual([...asking(601, 40).courses.keys()], ['requests']);
  assert.equal(asking(600, 40).courses.size, 0);
  assert.equal(asking(601, 20).courses.size, 0);
});

test('commands that were answered otherwise are found', () => {
  const asked = (
    seconds: number, verb: string, code: number, actor = 'kubectl',
  ) => ({
    kind: 'request', actor, sentAt: seconds * 1e6, code, request: { verb },
  });
  const one = read([
    asked(2, 'create', 201), asked(5.1, 'get', 200), asked(5.2, 'patch', 200),
    asked(9, 'delete', 200),
  ]);
  const other = read([
    asked(2, 'create', 201), asked(3, 'create', 409, 'keep-one'),
    asked(5.1, 'get', 404), asked(9, 'delete', 404),
  ]);
  assert.deepEqual(otherAnswers(one, other), [5, 9]);
  assert.deepEqual(otherAnswers(one, one), []);
});
