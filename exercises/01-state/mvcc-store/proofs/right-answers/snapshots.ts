// Keeps a snapshot of each revision. A transaction works on a copy, which
// becomes the next snapshot if anything changed. Values are copied too.

import { StoreError } from '../../contract.ts';
import type {
  Change, Compare, EtcdKey, KeyValue, MvccStore, OpResult,
} from '../../contract.ts';

type State = ReadonlyMap<EtcdKey, KeyValue>;

const HOLDS: Record<Compare['is'], (a: number, b: number) => boolean> = {
  '=': (a, b) => a === b, '!=': (a, b) => a !== b,
  '<': (a, b) => a < b, '>': (a, b) => a > b,
};

function within(state: State, from: EtcdKey, to?: EtcdKey): KeyValue[] {
  return [...state.keys()]
    .filter((key) => (to === undefined ? key === from
      : key >= from && key < to))
    .sort().map((key) => state.get(key)!);
}

export function createStore(): MvccStore {
  const past = new Map<number, { state: State; changes: Change[] }>(
    [[1, { state: new Map(), changes: [] }]]);
  let compacted = 0;
  const store = {
    revision: 1,
    txn(...[compares, then, otherwise]: Parameters<MvccStore['txn']>) {
      const state = new Map(past.get(store.revision)!.state);
      const succeeded = compares.every(({ key, target, is, value }) =>
        HOLDS[is](state.get(key)?.[target] ?? 0, value));
      const revision = store.revision + 1;
      const changes: Change[] = [];
      const results = (succeeded ? then : otherwise).map((op): OpResult => {
        if (op.op !== 'put') {
          const found = within(state, op.key, op.to);
          if (op.op === 'range') return { op: 'range', found };
          for (const before of found) {
            state.delete(before.key);
            changes.push({ key: before.key, revision, before });
          }
          return { op: 'delete', removed: found };
        }
        const before = state.get(op.key);
        const written = {
          version: (before?.version ?? 0) + 1, modRevision: revision,
          createRevision: before?.createRevision ?? revision,
          value: JSON.parse(JSON.stringify(op.value)) as unknown, key: op.key,
        };
        state.set(op.key, written);
        changes.push(
          { key: op.key, revision, now: written, ...before && { before } });
        return { op: 'put', written };
      });
      if (changes.length > 0) {
        past.set(revision, { state, changes });
        store.revision = revision;
      }
      return { results, succeeded, revision: store.revision };
    },
    range(from: EtcdKey, to?: EtcdKey, at?: number) {
      const wanted = at ?? store.revision;
      const then = past.get(wanted);
      if (then === undefined) {
        throw new StoreError(wanted < compacted ? 'compacted' : 'future');
      }
      return { found: within(then.state, from, to), revision: store.revision };
    },
    changesSince(revision: number) {
      if (revision < compacted) throw new StoreError('compacted');
      return [...past].flatMap(([at, { changes }]) =>
        (at < revision ? [] : changes));
    },
    compact(revision: number) {
      if (revision <= compacted) throw new StoreError('compacted');
      if (!past.has(revision)) throw new StoreError('future');
      for (; compacted < revision; compacted += 1) past.delete(compacted);
    },
  };
  return store;
}
