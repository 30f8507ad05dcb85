// Keeps the current state, and reads the past by undoing later changes. Its key
// versions have an extra field that is not in the contract.

import { StoreError } from '../../contract.ts';
import type {
  Change, Compare, EtcdKey, KeyValue, MvccStore, Op, OpResult, Revision,
} from '../../contract.ts';

type Present = Map<EtcdKey, KeyValue>;

function pick(all: Present, from: EtcdKey, to?: EtcdKey): KeyValue[] {
  if (to === undefined) return all.has(from) ? [all.get(from)!] : [];
  return [...all.values()].filter(({ key }) => from <= key && key < to)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

class Undoing implements MvccStore {
  revision = 1;
  readonly present: Present = new Map();
  undo: Change[] = [];
  floor = 0;

  txn(compares: readonly Compare[], then: readonly Op[], other: readonly Op[]) {
    const succeeded = !compares.some((compare) => this.fails(compare));
    const count = this.undo.length;
    const results = (succeeded ? then : other).map((op) => this.run(op));
    if (this.undo.length > count) this.revision += 1;
    return { succeeded, revision: this.revision, results };
  }

  fails({ key, target, is, value }: Compare): boolean {
    const has = this.present.get(key)?.[target] ?? 0;
    if (has === value) return is !== '=';
    return is !== '!=' && is !== (has < value ? '<' : '>');
  }

  run(op: Op): OpResult {
    const revision = this.revision + 1;
    if (op.op === 'put') {
      const before = this.present.get(op.key);
      const now = {
        createRevision: revision, ...before, key: op.key, value: op.value,
        modRevision: revision, version: (before?.version ?? 0) + 1,
        place: this.undo.length,
      };
      this.present.set(op.key, now);
      this.undo.push({ revision, key: op.key, now, ...before && { before } });
      return { op: 'put', written: now };
    }
    const found = pick(this.present, op.key, op.to);
    if (op.op === 'range') return { op: 'range', found };
    for (const before of found) {
      this.present.delete(before.key);
      this.undo.push({ revision, key: before.key, before });
    }
    return { op: 'delete', removed: found };
  }

  range(from: EtcdKey, to?: EtcdKey, at: Revision = this.revision) {
    this.refuse(at, this.floor);
    const then = new Map(this.present);
    for (const { key, before } of this.changesSince(at + 1).toReversed()) {
      if (before === undefined) then.delete(key);
      else then.set(key, before);
    }
    return { revision: this.revision, found: pick(then, from, to) };
  }

  changesSince(revision: Revision): readonly Change[] {
    if (revision < this.floor) throw new StoreError('compacted');
    const older = this.undo.findLastIndex((each) => each.revision < revision);
    return this.undo.slice(older + 1);
  }

  compact(revision: Revision): void {
    this.refuse(revision, this.floor + 1);
    this.undo = [...this.changesSince(revision)];
    this.floor = revision;
  }

  refuse(revision: Revision, lowest: Revision): void {
    if (revision < lowest) throw new StoreError('compacted');
    if (revision > this.revision) throw new StoreError('future');
  }
}

export const createStore = (): MvccStore => new Undoing();
