// Tests a server stream whose client disconnects before it gets a response.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RealmServer } from '../../../engine/kernel/realm-server.ts';
import type { Peer } from '../../../engine/kernel/realm-server.ts';

test('a server that asks late hears that its client has gone', () => {
  const server = new RealmServer({
    emit: () => {}, run: () => {}, encode: (error) => error,
  });
  const peers: Peer[] = [];
  server.listen('api', (_, peer) => {
    peers.push(peer);
    return new Promise(() => {});
  });
  server.serve({
    kind: 'serve', id: 1, address: 'api', from: 'kubectl', request: {},
    stream: true,
  });
  const heard: string[] = [];
  peers[0]!.stream!.onClosed(() => heard.push('early'));
  server.hangup(1);
  peers[0]!.stream!.onClosed(() => heard.push('late'));
  assert.deepEqual(heard, ['early', 'late']);
});
