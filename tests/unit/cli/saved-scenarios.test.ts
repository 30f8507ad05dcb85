// Tests the generated scenarios that are saved with an exercise: how they are
// derived from a base scenario, shrunk, and run.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEntry, v1 } from '@clusterwright/engine';
import { withoutEndless } from '../../../cli/check/loop-guard.ts';
import { callsOf, mishapWorlds } from '../../../cli/check/fault-injection.ts';
import { smallerWorld } from '../../../cli/check/shrink-scenario.ts';

test('the first call of a kind goes wrong, and the last one', () => {
  const people = {
    fixture: 'solo', namespace: 'default', name: 'web', until: 60, rest: 70,
    usual: { run: '20s', steps: ['at 0s heal', 'at 15s heal'] }, again: 'heal',
  };
  const called = (seconds: number) => ({
    kind: 'request', actor: 'mine', at: seconds * 1e6, sentAt: seconds * 1e6,
    request: { resource: 'pods', subresource: 'binding', verb: 'create' },
  });
  const calls = callsOf([called(1), called(2), called(16)] as unknown as
    JournalEntry[], 'mine');
  const worlds = mishapWorlds(people, 'mine', calls);
  assert.ok(worlds.every(({ run, outcome }) =>
    run === '90s' && outcome === 'at-end'));
  const steps = worlds.flatMap((world) => world.steps)
    .filter((step) => /409|replace/.test(step));
  assert.deepEqual(steps, [
    'at 0ms refuse pods.bind of mine with 409 once',
    'at 9000ms refuse pods.bind of mine with 409 once',
    'at 1001ms replace mine', 'at 16001ms replace mine',
  ]);
  assert.deepEqual(worlds[0]!.steps.map((step) => step.split(' ')[1]),
    ['0s', '0ms', '15s'], 'steps stand in order of time');
});

test('a world loses what shows nothing, also its end and files', async () => {
  const world = {
    fixture: 'solo', run: '200s', files: { 'a.yaml': '', 'b.yaml': '' },
    steps: [
      'at 1s apply a.yaml', 'at 2s heal', 'at 9s apply b.yaml', 'at 20s heal',
    ],
  };
  const smaller = await smallerWorld(world, async ({ steps }) =>
    steps.includes('at 9s apply b.yaml'));
  assert.deepEqual(smaller, {
    fixture: 'solo', run: '12s', files: { 'b.yaml': '' },
    steps: ['at 9s apply b.yaml'],
  });
});

test('a loop that a change has made endless comes to an end', async () => {
  const text = withoutEndless('export function count(pods: readonly v1.Pod[]) '
    + '{ let n = 0; while (n >= 0) { n += 1; } return n + pods.length; }');
  const { stripTypes } = await import('../../../grader/sandbox/index.ts');
  const { javaScript } = stripTypes('own.ts', text);
  const url = `data:text/javascript,${encodeURIComponent(javaScript)}`;
  const { count } = await import(url) as
    { count: (pods: readonly v1.Pod[]) => number };
  assert.throws(() => count([]), /^Error: endless$/);
});
