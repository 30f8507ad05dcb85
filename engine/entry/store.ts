// Door for whoever looks into a store without a cluster around it, as a
// lesson's page does: etcd's own store, and the errors that it answers with.

export { StoreError } from '../control-plane/etcd/mvcc.ts';
export type {
  Change, EtcdKey, KeyValue, RangeResult, Revision, SnapshotStore,
  StoreSnapshot,
} from '../control-plane/etcd/mvcc.ts';
export { createStore } from '../control-plane/etcd/store.ts';
