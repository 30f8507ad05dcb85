// Tests replacing etcd's key-value store with custom code. The custom store
// must be able to run a cluster, and must be stopped if its output differs from
// the built-in store's.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { componentRealm } from '../../../engine/cluster/component-realm.ts';
import { createCluster, UNLIKE_TWIN } from '../../../engine/index.ts';
import type { Cluster, Component, SlotFill } from '../../../engine/index.ts';
import type { Effect } from '../../../engine/kernel/protocol.ts';
import { createOwnStore, etcdWithOwnStore, etcdWithStore }
  from '../../../engine/seams.ts';

function played(fill: SlotFill): Cluster {
  const cluster = createCluster({ slots: { 'etcd/store': fill } });
  cluster.run('2s');
  cluster.kubectl(['create', 'configmap', 'fares', '--from-literal=adult=4']);
  cluster.run('2s');
  return cluster;
}

function saidBy(cluster: Cluster): string[] {
  return [...cluster.entries()].flatMap((entry) =>
    (entry.kind === 'says' && entry.actor === 'etcd/store' ? entry.text : []));
}

function hasFares(cluster: Cluster): boolean {
  return cluster.object('configmaps', 'default/fares') !== undefined;
}

/** Wraps the built-in etcd so that its inputs and outputs pass through JSON,
 *  where `change` can tamper with the outputs. */
function changed(change: (effects: Effect[]) => unknown[]): SlotFill {
  return {
    realm() {
      const realm = componentRealm(etcdWithOwnStore);
      return {
        turn(turn) {
          realm.apply(JSON.stringify(turn));
          return change(JSON.parse(realm.said()) as Effect[]) as Effect[];
        },
        kill() {},
      };
    },
  };
}

test('a handed-in store gets the log of the boot, and all later writes', () => {
  const stores: ReturnType<typeof createOwnStore>[] = [];
  const cluster = played(etcdWithStore(() => {
    stores.push(createOwnStore());
    return stores.at(-1)!;
  }));
  assert.equal(stores.length, 1);
  for (const key of ['namespaces/default', 'configmaps/default/fares']) {
    assert.equal(stores[0]!.range(`/registry/${key}`).count, 1, key);
  }
  assert.ok(hasFares(cluster));
  assert.deepEqual(saidBy(cluster), []);
});

test('it may log, keep timers and ask the API server besides', () => {
  const busy: Component = (ctx) => {
    ctx.clock.after(500, () => ctx.log('tick'));
    ctx.clock.after(700, () => ctx.log('never')).cancel();
    etcdWithOwnStore(ctx);
    ctx.spawn('asks', function* asks() {
      ctx.log((yield* ctx.client.nodes.get('node-1')).metadata.name);
    });
  };
  const cluster = played(busy);
  assert.deepEqual(saidBy(cluster).sort(), ['node-1', 'tick']);
  assert.ok(hasFares(cluster));
});

test('fields may come in any order', () => {
  const cluster = played(changed((effects) => effects.map((effect) =>
    Object.fromEntries(Object.entries(effect).reverse()))));
  assert.ok(hasFares(cluster));
});

const LIES: Readonly<Record<string, (effects: Effect[]) => unknown[]>> = {
  'an entry of its own in the journal': (effects) =>
    [...effects, { kind: 'record', body: { kind: 'stored', after: 1 } }],
  'an entry that it keeps from the journal': (effects) =>
    effects.filter(({ kind }) => kind !== 'record'),
  'another answer': (effects) => effects.map((effect) =>
    (effect.kind === 'answer' ? { ...effect, value: { ok: null } } : effect)),
  'another value': (effects) => JSON.parse(JSON.stringify(effects)
    .replaceAll('"adult":"4"', '"adult":"5"')) as unknown[],
  'a field more': (effects) => JSON.parse(JSON.stringify(effects)
    .replaceAll('"adult":"4"', '"adult":"4","child":"2"')) as unknown[],
  'the number of a call for a timer': (effects) => effects
    .flatMap((effect): Effect[] => (effect.kind !== 'call' ? [effect]
      : [effect, { kind: 'timer', id: effect.id, after: 0, idle: false }])),
};

for (const [lie, change] of Object.entries(LIES)) {
  test(`it is stopped for ${lie}`, () => {
    const cluster = played(changed(change));
    assert.deepEqual(saidBy(cluster), [UNLIKE_TWIN]);
    assert.ok(!hasFares(cluster));
  });
}
