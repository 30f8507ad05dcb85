// Tests that the playground's default application serves requests through its
// Ingress.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ScriptRunner } from '../../../../site/cluster/script-runner.ts';
import { SHOP_OPEN_MS, shopStory }
  from '../../../../site/cluster/default-app.ts';
import { readStory } from '../../../../site/cluster/session-script.ts';
import { HOST } from './session-host.ts';

test('the shop sells through its front door from the first ask', async () => {
  for (const seed of ['1', '2', '3']) {
    const playing = await ScriptRunner.begin(readStory(shopStory(seed)), HOST);
    await playing.playTo(SHOP_OPEN_MS);
    assert.deepEqual(playing.done.filter(({ hasFailed, output }) =>
      hasFailed || output.includes('Warning')), []);
    const asks = [...playing.cluster.entries()]
      .filter((entry) => entry.kind === 'routed');
    assert.deepEqual([...new Set(asks.map(({ host, service, outcome }) =>
      `${host} ${service} ${outcome}`))],
    ['tickets.example default/tickets ok']);
    assert.ok(Number.isInteger(playing.now));
  }
});
