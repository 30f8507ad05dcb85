// Keeps keys sorted and finds them by binary search. Each key has a linked list
// of its changes, newest first, from which `changesSince` collects its result.

import { StoreError } from '../../contract.ts';
import type {
  Change, EtcdKey, KeyValue, MvccStore, Op, OpResult,
} from '../../contract.ts';

interface Link {
  readonly change: Change;
  /** The position of this change among all changes in the store. */
  readonly order: number;
  older?: Link | undefined;
}

class Chains {
  readonly keys: EtcdKey[] = [];
  readonly heads: (Link | undefined)[] = [];
  count = 0;

  placeOf(key: EtcdKey): number {
    let [low, high] = [0, this.keys.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.keys[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  add(change: Change): void {
    const place = this.placeOf(change.key);
    if (this.keys[place] !== change.key) {
      this.keys.splice(place, 0, change.key);
      this.heads.splice(place, 0, undefined);
    }
    this.count += 1;
    this.heads[place] = { change, order: this.count, older: this.heads[place] };
  }

  read(from: EtcdKey, to = `${from}\0`, at = Infinity): KeyValue[] {
    return this.heads.slice(this.placeOf(from), this.placeOf(to))
      .flatMap((head) => linkAt(head, at)?.change.now ?? []);
  }

  apply(op: Op, revision: number): OpResult {
    if (op.op === 'put') {
      const { key, value } = op;
      const [before] = this.read(key);
      const now = {
        key, value, createRevision: before?.createRevision ?? revision,
        modRevision: revision, version: 1 + (before?.version ?? 0),
      };
      this.add({ revision, key, now, ...before && { before } });
      return { op: 'put', written: now };
    }
    const found = this.read(op.key, op.to);
    if (op.op === 'range') return { op: 'range', found };
    for (const before of found) this.add({ revision, key: before.key, before });
    return { op: 'delete', removed: found };
  }
}

function linkAt(head: Link | undefined, at: number): Link | undefined {
  let link = head;
  while (link !== undefined && link.change.revision > at) link = link.older;
  return link;
}

export function createStore(): MvccStore {
  const chains = new Chains();
  let [revision, compacted] = [1, 0];
  return {
    get revision() { return revision; },
    txn(compares, then, otherwise) {
      const succeeded = compares.every(({ key, target, is, value }) => {
        const has = chains.read(key)[0]?.[target] ?? 0;
        return {
          '=': has === value, '!=': has !== value, '<': has < value,
          '>': has > value,
        }[is];
      });
      const { count } = chains;
      const results = (succeeded ? then : otherwise)
        .map((op) => chains.apply(op, revision + 1));
      if (chains.count > count) revision += 1;
      return { succeeded, revision, results };
    },
    range(from, to, at = revision) {
      if (at < compacted) throw new StoreError('compacted');
      if (at > revision) throw new StoreError('future');
      return { revision, found: chains.read(from, to, at) };
    },
    changesSince(since) {
      if (since < compacted) throw new StoreError('compacted');
      const links: Link[] = [];
      for (let link of chains.heads) {
        for (; link && link.change.revision >= since; link = link.older) {
          links.push(link);
        }
      }
      return links.sort((a, b) => a.order - b.order).map((it) => it.change);
    },
    compact(at) {
      if (at <= compacted) throw new StoreError('compacted');
      if (at > revision) throw new StoreError('future');
      compacted = at;
      for (const head of chains.heads) {
        const last = linkAt(head, at);
        if (last !== undefined) last.older = undefined;
      }
    },
  };
}
