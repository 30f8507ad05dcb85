// Keeps only a log, and replays it for each read. Compaction discards nothing
// and only records the revision.

import { StoreError } from '../../contract.ts';
import type {
  Change, EtcdKey, KeyValue, MvccStore, Op, OpResult,
} from '../../contract.ts';

export function createStore(): MvccStore {
  const log: Change[] = [];
  let edge = 0;
  const head = (): number => log.at(-1)?.revision ?? 1;

  function read(from: EtcdKey, to?: EtcdKey, at = Infinity): KeyValue[] {
    const state = new Map<EtcdKey, KeyValue | undefined>();
    for (const { key, now, revision } of log) {
      const isIn = to === undefined ? key === from : key >= from && key < to;
      if (isIn && revision <= at) state.set(key, now);
    }
    return [...state.values()].filter((each) => each !== undefined)
      .sort((a, b) => (a.key < b.key ? -1 : 1));
  }

  function apply(op: Op, revision: number): OpResult {
    if (op.op === 'range') return { op: 'range', found: read(op.key, op.to) };
    if (op.op === 'delete') {
      const removed = read(op.key, op.to);
      log.push(...removed.map((before) =>
        ({ revision, key: before.key, before })));
      return { op: 'delete', removed };
    }
    const [before] = read(op.key);
    const { createRevision = revision, version = 0 } = before ?? {};
    const now = {
      key: op.key, value: op.value, createRevision, modRevision: revision,
      version: version + 1,
    };
    log.push({ revision, key: op.key, now, ...before && { before } });
    return { op: 'put', written: now };
  }

  return {
    get revision() { return head(); },
    txn(compares, then, otherwise) {
      const succeeded = compares.every(({ key, target, is, value }) => {
        const sign = Math.sign((read(key)[0]?.[target] ?? 0) - value);
        return is === '!=' ? sign !== 0 : sign === '<=>'.indexOf(is) - 1;
      });
      const next = head() + 1;
      const results = (succeeded ? then : otherwise)
        .map((op) => apply(op, next));
      return { succeeded, revision: head(), results };
    },
    range(from, to, at = head()) {
      if (at > head()) throw new StoreError('future');
      if (at < edge) throw new StoreError('compacted');
      return { revision: head(), found: read(from, to, at) };
    },
    changesSince(revision) {
      if (revision < edge) throw new StoreError('compacted');
      return log.filter((change) => change.revision >= revision);
    },
    compact(revision) {
      if (revision > head()) throw new StoreError('future');
      if (revision <= edge) throw new StoreError('compacted');
      edge = revision;
    },
  };
}
