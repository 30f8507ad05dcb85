// A component for the `concurrent-writers` lesson. It acts as a colleague who
// scales the ReplicaSet `web` to three while the reader edits a copy of it.
import type { Component } from '../../engine/realm.ts';

const ACTS_AT_MS = 12_000;

export const colleague: Component = (ctx) => ctx.spawn('scale', function* () {
  yield* ctx.clock.sleep(ACTS_AT_MS);
  yield* ctx.client.replicaSets.patch('default/web', {
    merge: { spec: { replicas: 3 } },
  });
});
