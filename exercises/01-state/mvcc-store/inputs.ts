// The test cases for a store: seeded sequences of calls, each run on a new
// store. Cases are in the same order as the checks. A case uses only the
// features of its own check and earlier checks, so that an unfinished store
// earns points.

import { deepFreeze } from '#kit';
import type { Call, Txn } from './driver.ts';
import type { Compare, EtcdKey, MvccStore, Op } from './contract.ts';
import { RULES } from './model.ts';
import type { RuleId } from './model.ts';

export interface TestCase {
  /** The check that passing this case counts toward. */
  readonly about: RuleId;
  /** Whether `createRevision` and `version` are compared. */
  readonly hasCounters: boolean;
  readonly calls: readonly Call[];
}

/** The number of test cases per check. The total must stay below 500, because
 *  the grader can store at most 500 distinct outputs. */
const EACH = 56;

const PLAIN: readonly EtcdKey[] = ['a', 'b', 'c', 'd'];
/** Keys that break locale or numeric sorting, prefix matching, joining with a
 *  separator, or plain objects used as maps. */
const ODD: readonly (readonly EtcdKey[])[] = [
  ['a', 'B', 'b', 'A', 'Z'], ['9', '10', '2', '1', '01'],
  ['a', 'a/', 'a/b', 'a-b', 'a0', 'ab'], ['', 'a', ' ', 'a '],
  ['__proto__', 'constructor', 'toString', 'length', 'undefined'],
  ['a', 'a1', 'a@2', 'a:2', 'a,2', 'a#2', 'a\0'],
  ['z', 'é', 'e', '\u{1F6A2}', '\uff5e', '\uffff', '~'],
  ['/registry/pods/', '/registry/pods/a/b', '/registry/pods0', '/registry/po'],
];
const ODD_VALUES: readonly unknown[] = [
  null, 0, '', false, [], [1, 2], { a: { b: 1 } }, { deleted: true }, '1',
];
const TARGETS = ['modRevision', 'createRevision', 'version'] as const;
const RELATIONS = ['=', '!=', '<', '>'] as const;

/** Yields all test cases. `model` creates a correct store, which is used to
 *  find revisions and versions that are worth testing. */
export function* testCases(model: () => MvccStore): Generator<TestCase> {
  for (const [level, about] of RULES.entries()) {
    if (about === 'compare-decides') yield* compareTables(model);
    for (let i = 0; i < EACH; i += 1) {
      const hasCounters = about === 'lives-are-counted'
        || (level > 0 && i % 4 > 1);
      const builder =
        new CaseBuilder(model(), about, hasCounters, level * EACH + i);
      builder.keys = i < 16 || i % 2 === 0
        ? PLAIN.slice(0, 1 + i % 5) : ODD[(i >> 1) % ODD.length]!;
      builder.hasOddValues = i > 8 && i % 3 === 0;
      builder.steps(2 + Math.max(i >> 1, i - 20));
      yield builder.ended();
    }
  }
  yield* longCases(model);
}

/** Tests every compare on a key that is absent, new, updated, deleted or
 *  recreated. */
function* compareTables(model: () => MvccStore): Generator<TestCase> {
  const put = (key: EtcdKey): Op => ({ op: 'put', key, value: 1 });
  const gone: Op = { op: 'delete', key: 'a' };
  const lives = [
    [put('b')], [put('a')], [put('b'), put('a'), put('b'), put('a'), put('b')],
    [put('a'), put('a'), gone], [put('a'), put('a'), gone, put('a')],
  ];
  for (const life of lives) {
    const builder = new CaseBuilder(model(), 'compare-decides', true, 0);
    for (const op of life) builder.write([op]);
    for (const target of TARGETS) {
      for (const is of RELATIONS) {
        for (let value = 0; value <= 6; value += 1) {
          builder.write([], [{ key: 'a', target, is, value }]);
        }
      }
    }
    yield builder.ended();
  }
}

/** Large cases, which expose size limits and numbers sorted as strings. */
function* longCases(model: () => MvccStore): Generator<TestCase> {
  const many = new CaseBuilder(model(), 'ranges-in-order', true, 1);
  many.keys = Array.from({ length: 600 }, (_, i) => `k${i * 37 % 600}`);
  for (let i = 0; i < 600; i += 100) {
    many.write(many.keys.slice(i, i + 100)
      .map((key) => ({ op: 'put', key, value: i })));
  }
  many.write([{ op: 'delete', key: 'k1', to: 'k3' }]);
  yield many.ended();
  const old = new CaseBuilder(model(), 'changes-in-order', true, 2);
  for (let i = 0; i < 1_100; i += 1) {
    old.write([{ op: 'put', key: i % 100 === 1 ? 'b' : 'a', value: i }]);
  }
  for (const at of [2, 3, 9, 10, 99, 100, 999, 1_000, 1_101]) {
    old.ask({ call: 'range', from: '', to: 'z', at });
  }
  for (const revision of [1, 1_000]) {
    old.ask({ call: 'changesSince', revision });
  }
  yield old.testCase();
  const worn = new CaseBuilder(model(), 'edges-refused', true, 3);
  worn.keys = many.keys.slice(0, 24);
  worn.steps(400);
  yield worn.ended();
}

/** Generates the random store calls of one test case. It applies the writes to
 *  a reference store (`model`) to know which keys and revisions exist. */
class CaseBuilder {
  keys = PLAIN;
  hasOddValues = false;
  readonly #model: MvccStore;
  readonly #about: RuleId;
  readonly #hasCounters: boolean;
  readonly #calls: Call[] = [];
  #state: number;
  #compacted = 0;
  #values = 0;

  constructor(
    model: MvccStore, about: RuleId, hasCounters: boolean, seed: number,
  ) {
    this.#model = model;
    this.#about = about;
    this.#hasCounters = hasCounters;
    this.#state = seed;
  }

  ask(call: Call): void {
    this.#calls.push(call);
  }

  write(
    then: readonly Op[], compares: readonly Compare[] = [],
    otherwise: readonly Op[] = [],
  ): void {
    const txn: Txn = deepFreeze({ call: 'txn', compares, then, otherwise });
    this.ask(txn);
    this.#model.txn(compares, then, otherwise);
  }

  steps(count: number): void {
    for (let n = 0; n < count; n += 1) this.#step();
  }

  /** Adds one write and up to two reads. The number of reads varies, because a
   *  store may wrongly cache a read or depend on one. */
  #step(): void {
    if (this.#uses('edges-refused') && this.#below(4) === 0) this.#compact();
    else if (this.#uses('compare-decides') && this.#below(3) === 0) {
      const compares = this.#some(this.#pick([0, 1, 1, 1, 2, 2, 3]),
        () => this.#compare());
      this.write(this.#ops(), compares, this.#ops());
    } else this.write(this.#ops());
    if (this.#below(30) === 0) this.ask({ call: 'createStore' });
    for (let n = this.#below(3); n > 0; n -= 1) this.ask(this.#read());
  }

  /** Appends final reads of the store's contents and history, and returns the
   *  finished test case. */
  ended(): TestCase {
    const { revision } = this.#model;
    const all = this.#uses('ranges-in-order') ? [{ from: '', to: this.#end }]
      : this.keys.map((from) => ({ from }));
    this.ask({ call: 'revision' });
    for (const range of all) this.ask({ call: 'range', ...range });
    for (let at = Math.max(1, this.#compacted - 1); at <= revision; at += 1) {
      if (this.#uses('history-readable')) {
        this.ask({ call: 'range', from: '', to: this.#end, at });
      }
      if (this.#uses('changes-in-order') && at < this.#compacted + 3) {
        this.ask({ call: 'changesSince', revision: at });
      }
    }
    return this.testCase();
  }

  testCase(): TestCase {
    return {
      about: this.#about, hasCounters: this.#hasCounters, calls: this.#calls,
    };
  }

  /** A key that sorts after all keys in this case. */
  get #end(): EtcdKey {
    return this.keys.every((key) => key < 'y') ? 'z' : '\uffff\uffff';
  }

  #uses(rule: RuleId): boolean {
    return RULES.indexOf(rule) <= RULES.indexOf(this.#about);
  }

  #compact(): void {
    const revision = this.#revision(true);
    this.ask({ call: 'compact', revision });
    if (revision <= this.#compacted || revision > this.#model.revision) return;
    this.#compacted = revision;
    this.ask({ call: 'changesSince', revision });
  }

  #read(): Call {
    if (this.#below(6) === 0) return { call: 'revision' };
    if (this.#uses('changes-in-order') && this.#below(3) === 0) {
      return { call: 'changesSince', revision: this.#revision(true) };
    }
    const { key: from, to } = this.#span();
    const isPast = this.#uses('history-readable') && this.#below(3) > 0;
    const at = isPast ? this.#revision(this.#uses('edges-refused')) : undefined;
    return { call: 'range', from, to, at };
  }

  /** Picks a random revision, often near the current or the compacted one. */
  #revision(mayBeFuture: boolean): number {
    const { revision } = this.#model;
    const near = this.#pick([revision, this.#compacted]) + this.#below(3) - 1;
    const drawn = this.#below(2) === 0 ? near : 1 + this.#below(revision + 3);
    return Math.max(1, mayBeFuture ? drawn : Math.min(drawn, revision));
  }

  #compare(): Compare {
    const key = this.#pick(this.keys);
    const target = this.#hasCounters ? this.#pick(TARGETS) : 'modRevision';
    const actual = this.#model.range(key).found[0]?.[target] ?? 0;
    const value = actual + this.#pick([0, 0, 0, 1, -1]);
    return { key, target, is: this.#pick(['=', ...RELATIONS]), value };
  }

  /** Generates one branch of a transaction, in which no key is put twice or
   *  both put and deleted. */
  #ops(): readonly Op[] {
    const ops: Op[] = [];
    const count = this.#pick([1, 1, 1, 1, 2, 2, 3, 4, 0]);
    for (const op of this.#some(count, () => this.#op())) {
      const isFree = ops.every((each) => !clash(each, op) && !clash(op, each));
      if (isFree) ops.push(op);
    }
    return ops;
  }

  #op(): Op {
    const op = this.#pick(
      ['put', 'put', 'put', 'put', 'delete', 'delete', 'range'] as const);
    if (op !== 'put') return { op, ...this.#span() };
    const key = this.#pick(this.keys);
    const [there] = this.#model.range(key).found;
    if (there !== undefined && this.#below(6) === 0) {
      return { op, key, value: there.value };
    }
    this.#values += 1;
    const value = this.hasOddValues ? this.#pick(ODD_VALUES) : this.#values;
    return { op, key, value };
  }

  #span(): { readonly key: EtcdKey; readonly to?: EtcdKey } {
    const key = this.#pick(this.keys);
    if (!this.#uses('ranges-in-order') || this.#below(2) === 0) return { key };
    const other = this.#pick([...this.keys, `${key}!`, this.#end, this.#end]);
    switch (this.#below(8)) {
      case 0: return { key, to: this.#pick(['', other]) };
      case 1: case 2: return { key: '', to: this.#end };
      case 3: return { key: `${key}!`, to: this.#end };
      default:
        return key < other ? { key, to: other } : { key: other, to: key };
    }
  }

  #some<T>(count: number, make: () => T): T[] {
    return Array.from({ length: count }, make);
  }

  #pick<T>(all: readonly T[]): T {
    return all[this.#below(all.length)]!;
  }

  /** Returns a random integer below `end`, from a counter mixed by
   *  MurmurHash3's finalizer. */
  #below(end: number): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    let bits = Math.imul(this.#state ^ (this.#state >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) % end;
  }
}

/** Whether `put` is a put of a key that `other` also writes. */
function clash(put: Op, other: Op): boolean {
  if (put.op !== 'put' || other.op === 'range') return false;
  return other.op === 'put' || other.to === undefined ? put.key === other.key
    : other.key <= put.key && put.key < other.to;
}
