// Slot etcd/store: an etcd around somebody else's store. Ours carries the warm
// boot; at t = 0 the other takes over its disk, and replays the log.
// Upstream: none; a real etcd has its one store.

import { createEtcd, createStore } from '../control-plane/etcd/index.ts';
import type { EtcdContext, MvccStore } from '../control-plane/etcd/index.ts';
import type { Component } from '../machinery/contract/component.ts';

export const STORE_SLOT = 'etcd/store';

/** Gives an etcd for that slot, which calls `begin` at each start. It writes no
 *  snapshots, so a store needs to know none. */
export function etcdWithStore(begin: () => MvccStore): Component {
  const member = createEtcd({ createStore: () => withoutSnapshots(begin()) });
  // API servers know the store by one address, whoever stands there.
  return (ctx) => member({ ...ctx, name: 'etcd' } as unknown as EtcdContext);
}

/** Engine's own store in that slot. */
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
