// The store inside etcd: a sorted map with a revision counter and a history. So
// far it stores nothing.
// Real thing: etcd's server/storage/mvcc.

import { StoreError } from './contract.ts';
import type {
  Change, Compare, EtcdKey, KeyValue, MvccStore, Op, OpResult, RangeResult,
  Revision, TxnResult,
} from './contract.ts';

export function createStore(): MvccStore {
  return new Store();
}

class Store implements MvccStore {
  revision: Revision = 1;
  /** Changes of each key, oldest first. */
  readonly #history = new Map<EtcdKey, Change[]>();

  txn(
    compares: readonly Compare[], then: readonly Op[], otherwise: readonly Op[],
  ): TxnResult {
    // TODO 3: which branch should run?
    void [compares, otherwise];
    const results = then.map((op) => this.#do(op, this.revision + 1));
    return { succeeded: true, revision: this.revision, results };
  }

  range(from: EtcdKey, to?: EtcdKey, at?: Revision): RangeResult {
    // TODO 4: what was there at the revision `at`?
    void at;
    return { revision: this.revision, found: this.#read(from, to) };
  }

  changesSince(revision: Revision): readonly Change[] {
    // TODO 5: what has a watcher missed?
    void revision;
    return [];
  }

  compact(revision: Revision): void {
    // TODO 6: what can be discarded, and which reads must fail afterward?
    if (revision > this.revision) throw new StoreError('future');
  }

  #do(op: Op, revision: Revision): OpResult {
    if (op.op === 'put') {
      // TODO 1: what does a put write, and when does the store's revision rise?
      const { key, value } = op;
      const written = {
        key, value, createRevision: revision, modRevision: revision, version: 1,
      };
      return { op: 'put', written };
    }
    const found = this.#read(op.key, op.to);
    if (op.op === 'range') return { op: 'range', found };
    // TODO 2: what does a delete leave behind?
    return { op: 'delete', removed: found };
  }

  /** Returns the latest versions of the keys in [from, to), or of `from`. */
  #read(from: EtcdKey, to: EtcdKey | undefined): KeyValue[] {
    const keys = to === undefined ? [from]
      : [...this.#history.keys()].filter((key) => from <= key && key < to);
    return keys.sort()
      .flatMap((key) => this.#history.get(key)?.at(-1)?.now ?? []);
  }
}
