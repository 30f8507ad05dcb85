// Tests reducing a scenario to the steps and manifests that are needed to
// reproduce a difference from the solution.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { JournalEntry } from '@clusterwright/engine';
import type { World } from '../../../../grader/exercise/exercise.ts';
import {
  apartWith, neededOf, outcomeOf,
} from '../../../../grader/outcomes/index.ts';
import type { Play } from '../../../../grader/outcomes/index.ts';
import { ScenarioError } from '../../../../grader/scenario/read.ts';

const POD = 'kind: Pod\nmetadata: {name: web}\n';
const DOOR = 'kind: DaemonSet\nmetadata: {name: door}\n';
const WORLD: World = {
  fixture: 'trio', run: '60s',
  steps: [
    'at 0s kubectl apply -f pods.yaml', 'at 1s kubectl apply -f more.yaml',
    'at 5s kubectl cordon node-2', 'at 9s crash node-1',
    'at 30s kubectl label node node-2 seen=yes',
  ],
  files: { 'pods.yaml': `${POD}---\n${DOOR}---\n${POD}`, 'more.yaml': POD },
};

/** Returns a fake scenario runner whose outcome is one Pod, ready if `isReady`
 *  returns true for the scenario. */
const leaves = (isReady: (world: World) => boolean): Play => (world) =>
  Promise.resolve({
    outcome: outcomeOf([{
      kind: 'stored', resource: 'pods', key: 'default/door', at: 20e6,
      after: { kind: 'Pod', status: { isReady: isReady(world) } },
    }] as unknown as JournalEntry[], 60),
  });

test('a learner reads only what leads to the difference', async () => {
  let played = 0;
  const players = {
    solution: leaves(() => false),
    other: leaves(({ steps, files = {} }) => {
      played += 1;
      return steps.includes('at 9s crash node-1')
        && steps.includes('at 0s kubectl apply -f pods.yaml')
        && (files['pods.yaml'] ?? '').includes('door');
    }),
  };
  const apart = await apartWith(WORLD, '1', players);
  const { steps, files } = await neededOf(apart!, '1', players);
  assert.deepEqual(steps,
    ['at 0s kubectl apply -f pods.yaml', 'at 9s crash node-1']);
  assert.deepEqual(files, { 'pods.yaml': DOOR });
  assert.ok(played <= 15);
});

test('a step stays that another one needs', async () => {
  const steps = [
    'at 1s slow pods.get by 2s', 'at 2s crash node-1', 'at 8s mend pods.get',
  ];
  const isPlayed: Play = ({ steps: left }) => {
    if (left.includes(steps[2]!) && !left.includes(steps[0]!)) {
      throw new ScenarioError(1, 'nothing is slow');
    }
    return leaves(() => left.includes(steps[2]!))({ ...WORLD, steps: left },
      '1');
  };
  const players = { solution: leaves(() => false), other: isPlayed };
  const apart = await apartWith({ ...WORLD, steps, files: {} }, '1', players);
  const needed = await neededOf(apart!, '1', players);
  assert.deepEqual(needed.steps, [steps[0], steps[2]]);
});
