// The etcd of `clusterwright cluster`. It starts from the previous run's saved
// state and reports each commit. It skips the simulated disk, which would only
// keep a second copy of every write in memory.

import {
  apiVersionOf, groupResource, keyOf, RESOURCES,
} from '@clusterwright/engine';
import type { ApiObject } from '@clusterwright/engine';
import { createEtcd, createStore, deepFreeze }
  from '../../engine/entry/served-cluster.ts';
import type { Change, EtcdContext, MvccStore }
  from '../../engine/entry/served-cluster.ts';
import type { Snapshot } from './data/log-format.ts';

const AFTER_LAST_KEY = '\uffff';

export class ServedStore {
  readonly #store: MvccStore;
  readonly #committed: (changes: readonly Change[]) => void;
  #isKnown = false;

  /** `committed` receives each revision's changes before any watcher does. */
  constructor(
    saved: Snapshot | undefined,
    committed: (changes: readonly Change[]) => void,
  ) {
    this.#store = saved === undefined ? createStore() : restored(saved);
    this.#committed = committed;
  }

  /** Returns a snapshot of the whole store. */
  present(): Omit<Snapshot, 'at'> {
    const { revision, found } = this.#store.range('', AFTER_LAST_KEY);
    return { revision, keys: found };
  }

  readonly etcd = (ctx: EtcdContext): void => {
    const done = () => ctx.clock.sleep(0);
    const disk = { read: () => [], append() {}, replace: done, sync: done };
    createEtcd({ createStore: () => this.#telling() })({ ...ctx, disk });
    if (!this.#isKnown) this.#introduce(ctx);
    this.#isKnown = true;
  };

  #telling(): MvccStore {
    const store = this.#store;
    return {
      get revision() {
        return store.revision;
      },
      txn: (...given) => {
        const next = store.revision + 1;
        const result = store.txn(...given);
        if (store.revision === next) this.#committed(store.changesSince(next));
        return result;
      },
      range: (...given) => store.range(...given),
      changesSince: (revision) => store.changesSince(revision),
      compact: (revision) => store.compact(revision),
    };
  }

  /** Records each object restored from disk as a create in the simulation's
   *  event log. The live cluster view reads that log, and so do controllers
   *  that start only once an object of their kind exists. */
  #introduce({ record, name: by }: EtcdContext): void {
    const names = new Map(RESOURCES.map((each) =>
      [`${apiVersionOf(each)} ${each.kind}`, groupResource(each)]));
    const keys = this.present().keys
      .toSorted((a, b) => a.createRevision - b.createRevision);
    for (const { value, modRevision: rv } of keys) {
      const after = value as ApiObject;
      const resource = names.get(`${after.apiVersion} ${after.kind}`);
      if (resource === undefined) continue;
      const key = keyOf(after);
      record({ kind: 'stored', by, verb: 'create', resource, key, rv, after });
    }
  }
}

/** Restores a store at the next revision and without history, so that no watch
 *  receives a saved change a second time. */
function restored(saved: Snapshot): MvccStore {
  const revision = saved.revision + 1;
  const changes = saved.keys.map((now) =>
    ({ revision: now.modRevision, key: now.key, now: deepFreeze(now) }));
  return createStore({ revision, compactedRevision: revision, changes });
}
