// Runs etcd on a custom MVCC store, such as a learner's, in place of the
// built-in store. The built-in store is used while the cluster is being set up.
// At t = 0, the custom store takes over the disk and replays the write-ahead
// log.
// Upstream: no equivalent. A real etcd's store cannot be replaced.

import { createEtcd, createStore } from '../control-plane/etcd/index.ts';
import type { EtcdContext, MvccStore } from '../control-plane/etcd/index.ts';
import type { Component } from '../machinery/contract/component.ts';

export const STORE_SLOT = 'etcd/store';

/** Returns an etcd that calls `begin` to create a new store on every start.
 *  This etcd writes no snapshots, so the store need not support them. */
export function etcdWithStore(begin: () => MvccStore): Component {
  const member = createEtcd({ createStore: () => withoutSnapshots(begin()) });
  // API servers always reach the store at the address 'etcd'.
  return (ctx) => member({ ...ctx, name: 'etcd' } as unknown as EtcdContext);
}

/** An etcd that restores its state as it would for a learner's store (without
 *  snapshots), but runs on the built-in store. */
export const etcdWithOwnStore: Component = etcdWithStore(() => createStore());

function withoutSnapshots(store: MvccStore): MvccStore {
  return {
    get revision() { return store.revision; },
    txn: (compares, then, otherwise) => store.txn(compares, then, otherwise),
    range: (from, to, at, options) => store.range(from, to, at, options),
    changesSince: (revision) => store.changesSince(revision),
    compact: (revision) => store.compact(revision),
  };
}
