// One look into a store: a key, a revision, and etcd's answer. The store is the
// engine's own, filled with the history of the keys that a run has written.
import { createStore, StoreError } from '../../../engine/entry/store.ts';
import type {
  Change, EtcdKey, KeyValue, Revision, SnapshotStore,
} from '../../../engine/entry/store.ts';

/** Journal's words about a revision; etcd itself keeps no names or times. */
export interface Write {
  readonly revision: Revision;
  /** 'kubectl patched configmap/timetable' */
  readonly deed: string;
  /** '12:05:01' */
  readonly clock: string;
}

/** Plain data, so that a page can hold it. */
export interface History {
  /** Revision at which the run began. */
  readonly first: Revision;
  readonly last: Revision;
  /** Keys that the run has written, in etcd's order. */
  readonly keys: readonly EtcdKey[];
  /** Values that these keys had at `first`, then their changes in order. */
  readonly changes: readonly Change[];
  readonly writes: readonly Write[];
}

export interface Look {
  readonly history: History;
  readonly key: EtcdKey;
  readonly at: Revision;
  /** Absent if the key was not there then, or if etcd refuses. */
  readonly found?: KeyValue | undefined;
  /** Sentence with which etcd refuses. */
  readonly error?: string;
  /** Revision up to which the store is compacted; 0 if it never was. */
  readonly compacted: Revision;
  /** Changes of the history that the store no longer has. */
  readonly forgotten: readonly Change[];
}

export function storeOf({ last, changes }: History): SnapshotStore {
  return createStore({ revision: last, compactedRevision: 0, changes });
}

/** Gives the sentence with which a store refuses, if it does. */
export function refusalOf(request: () => void): string | undefined {
  try {
    request();
    return undefined;
  } catch (error) {
    if (error instanceof StoreError) return error.message;
    throw error;
  }
}

export function lookInto(
  store: SnapshotStore, history: History, key: EtcdKey, at: Revision,
): Look {
  let found: KeyValue | undefined;
  const error = refusalOf(() => {
    [found] = store.range(key, undefined, at).found;
  });
  const kept = store.snapshot().changes;
  const forgotten = history.changes.filter((change) => !kept.some((each) => (
    each.key === change.key && each.revision === change.revision)));
  return {
    history, key, at, found, forgotten, compacted: store.compactedRevision,
    ...(error !== undefined && { error }),
  };
}

/** Finds the first revision at which the run had a value under a key. */
export function firstValueOf(
  { first, changes }: History, key: EtcdKey,
): Revision {
  return Math.max(first, changes.find((each) => each.key === key)!.revision);
}
