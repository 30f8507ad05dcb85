// Tests that the live cluster display adapts to the terminal's height.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import { LivePicture } from '../../../../cli/cluster/view/live-view.ts';
import { screenLines } from '../../../../cli/cluster/view/screen.ts';

const LOOK = { width: 80, ink: (_: string, text: string) => text };

test('a small terminal shows each node, and a large one its Pods', () => {
  const cluster = createCluster({ nodes: 3 });
  cluster.shell('kubectl create deploy web --image=nginx --replicas=30');
  cluster.run('30s');
  const picture = new LivePicture().of(cluster);
  const screen = (room: number): string =>
    screenLines([], picture, LOOK, room).slice(0, room).join('\n');
  assert.equal(screen(22).match(/node-\d +Ready, \d+ Pods/g)?.length, 3);
  assert.match(screen(60), /node-3[^]*web-/);
});
