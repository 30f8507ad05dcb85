// Tests the polyfill that allows symbols as WeakMap and WeakSet keys in
// JavaScript engines that reject them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import vm from 'node:vm';
import { partText } from '../../../../grader/sandbox/merge.ts';
import { stripTypes } from '../../../../grader/sandbox/strip.ts';

const FILE = 'grader/sandbox/weakmap-polyfill.ts';

/** A script that exercises the WeakMap and WeakSet operations that a learner's
 *  code might use. */
const ASKED = `(() => {
  const [one, two] = [Symbol('one'), Symbol('two')];
  const map = new WeakMap([[one, 1], [map1 = {}, 2]]);
  const set = new WeakSet([one]);
  const refused = (run) => { try { run(); } catch { return true; } };
  return [
    map.get(one), map.get(map1), map.get(two), map.has(two), set.has(one),
    set.add(two) === set, set.has(two), map.delete(one), map.delete(one),
    map.has(one), set.delete(two), set.has(two), new WeakMap().has(one),
    refused(() => map.set(Symbol.for('one'), 1)), refused(() => map.set(1, 1)),
  ].join();
})()`;

/** A script that makes WeakMap and WeakSet reject symbols, as Firefox does
 *  before version 146. */
const WITHOUT = `
for (const [owner, name] of [
  [WeakMap.prototype, 'set'], [WeakSet.prototype, 'add'],
]) {
  const own = owner[name];
  owner[name] = function (key, value) {
    if (typeof key === 'symbol') throw new TypeError('not an object');
    return own.call(this, key, value);
  };
}`;

test('symbols are weak keys where the engine does not take them', () => {
  const context = vm.createContext({});
  const own = vm.runInContext(`var map1; ${ASKED}`, context) as string;
  vm.runInContext(WITHOUT, context);
  assert.throws(() => vm.runInContext(ASKED, context), /not an object/);
  const text = partText({
    name: 'keys', script: stripTypes(FILE, readFileSync(FILE, 'utf8')),
    resolve: String,
  });
  vm.runInContext(`${text} keys.openWeakKeys();`, context);
  assert.equal(vm.runInContext(ASKED, context), own);
});
