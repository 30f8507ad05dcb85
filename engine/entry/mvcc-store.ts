// The entry point for using etcd's MVCC store without a cluster, as lesson
// widgets do. It exports the store and its errors.

export { StoreError } from '../control-plane/etcd/mvcc.ts';
export type {
  Change, EtcdKey, KeyValue, RangeResult, Revision, SnapshotStore,
  StoreSnapshot,
} from '../control-plane/etcd/mvcc.ts';
export { createStore } from '../control-plane/etcd/store.ts';
