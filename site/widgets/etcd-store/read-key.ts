// Reads one key at one revision for the etcd browser widget. It uses the
// engine's real MVCC store, loaded with the history of a lesson's run.
import { createStore, StoreError } from '../../../engine/entry/mvcc-store.ts';
import type {
  Change, EtcdKey, KeyValue, Revision, SnapshotStore,
} from '../../../engine/entry/mvcc-store.ts';

/** Who wrote a revision and when. etcd stores neither, so both come from the
 *  simulation's event log. */
export interface Write {
  readonly revision: Revision;
  /** A description, such as 'kubectl patched configmap/timetable'. */
  readonly deed: string;
  /** The time of day, such as '12:05:01'. */
  readonly clock: string;
}

/** The history of the etcd keys that a simulation wrote, as JSON that a lesson
 *  page can embed. */
export interface History {
  /** The etcd revision at which the simulation began. */
  readonly first: Revision;
  readonly last: Revision;
  /** The keys that the simulation wrote, in etcd's order. */
  readonly keys: readonly EtcdKey[];
  /** The values that the keys had at revision `first`, followed by all later
   *  changes in order. */
  readonly changes: readonly Change[];
  readonly writes: readonly Write[];
}

export interface KeyRead {
  readonly history: History;
  readonly key: EtcdKey;
  readonly at: Revision;
  /** The value read. Absent if the key did not exist or the read failed. */
  readonly found?: KeyValue | undefined;
  /** etcd's error message, if the read failed. */
  readonly error?: string;
  /** Revision up to which the store is compacted; 0 if it never was. */
  readonly compacted: Revision;
  /** The changes that compaction has removed. */
  readonly forgotten: readonly Change[];
}

export function storeOf({ last, changes }: History): SnapshotStore {
  return createStore({ revision: last, compactedRevision: 0, changes });
}

/** Runs a store operation and returns its error message, if it fails. */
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
): KeyRead {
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

/** Returns the first etcd revision at which `key` had a value, but no earlier
 *  than the start of the recorded history. */
export function firstValueOf(
  { first, changes }: History, key: EtcdKey,
): Revision {
  return Math.max(first, changes.find((each) => each.key === key)!.revision);
}
