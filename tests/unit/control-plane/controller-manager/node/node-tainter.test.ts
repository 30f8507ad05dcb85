import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NodeTainter } from
  '../../../../../engine/control-plane/controller-manager/node/node-tainter.ts';
import type * as v1 from '../../../../../engine/machinery/api/v1.ts';
import { createContext }
  from '../../../../../engine/machinery/context/context.ts';
import { LoneRealm } from '../../../../harness/lone-realm.ts';

const silent = {
  apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' }, spec: {},
  status: { conditions: [{ type: 'Ready', status: 'Unknown' }] },
} as unknown as v1.Node;

test('has work from the first silent node until it is tainted', () => {
  let tainter: NodeTainter | undefined;
  const lone = new LoneRealm((realm) => {
    const ctx = createContext(realm, { name: 'test' });
    const nodes = { get: () => silent, list: () => [silent] };
    tainter = new NodeTainter(ctx, nodes, 1);
  }, { answer: () => silent, latencyMs: 10 });
  assert.equal(tainter!.hasWork, false);
  lone.run(150);
  lone.act(() => {
    tainter!.hold();
    // It waits for its turn, and for nothing else.
    assert.equal(tainter!.follow(silent).next().done, true);
  });
  lone.run(100);
  assert.equal(lone.requests.length, 0);
  assert.equal(tainter!.hasWork, true);
  lone.act(() => tainter!.release());
  lone.run(55);
  assert.equal(lone.requests.length, 1);
  assert.equal(tainter!.hasWork, true);
  lone.run(50);
  assert.equal(lone.requests.length, 2);
  assert.equal(tainter!.hasWork, false);
});
