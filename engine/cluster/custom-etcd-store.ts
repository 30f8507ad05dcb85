// The etcd/store slot: an etcd that runs on a custom MVCC store. The built-in
// store handles the warm boot. At t = 0 the custom store takes over the disk
// and replays the write-ahead log.
// Upstream: none; a real etcd's store cannot be replaced.

import { createEtcd, createStore } from '../control-plane/etcd/index.ts';
import type { EtcdContext, MvccStore } from '../control-plane/etcd/index.ts';
import type { Component } from '../machinery/contract/component.ts';

export const STORE_SLOT = 'etcd/store';

/** Returns an etcd for this slot that calls `begin` for a new store each time
 *  it starts. It writes no snapshots, so the store need not support them. */
export function etcdWithStore(begin: () => MvccStore): Component {
  const member = createEtcd({ createStore: () => withoutSnapshots(begin()) });
  // API servers always reach the store at the address 'etcd'.
  return (ctx) => member({ ...ctx, name: 'etcd' } as unknown as EtcdContext);
}

/** An etcd for this slot that uses the built-in store. */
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
