// Tests the state that the ferry shop demo derives from a run in which a node
// crashes.

import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import type { FilmReader } from '../../../../site/run-history/reader.ts';
import { shopAt } from '../../../../site/ferry-shop/shop-state.ts';
import type { Shop } from '../../../../site/ferry-shop/shop-state.ts';
import { shopRun } from './run.ts';

const CUT = 35;
/** The latest time at which the crash is detected. The grace period is 50 s
 *  from the last heartbeat, and nodes are checked every 5 s. */
const LATEST = CUT + 55;
const EVICTED = LATEST + 301;
let reel: FilmReader;

function at(seconds: number): Shop {
  return shopAt(reel, seconds * 1_000);
}

/** Summarizes each node and its Pods, such as 'node-1 True: A open, B open'. */
function told({ machines }: Shop): readonly string[] {
  return machines.map(({ node, believes, darkFor, booths }) => (
    `${node} ${believes}${darkFor === undefined ? '' : ' dark'}: ${
      booths.map(({ letter, state }) => `${letter} ${state}`).join(', ')}`));
}

before(async () => {
  reel = await shopRun({ [CUT]: 'crash node-2' }, EVICTED);
});

test('three counters stand on two machines, in the order of their Pods', () => {
  assert.deepEqual(told(at(CUT - 1)), [
    'node-1 True: A open, B open', 'node-2 True: C open',
  ]);
  assert.deepEqual(at(CUT - 1).sellsAt, ['A', 'B', 'C']);
});

test('a dark machine is still believed in, and passengers wait there', () => {
  const shop = at(CUT + 31);
  assert.deepEqual(told(shop), [
    'node-1 True: A open, B open', 'node-2 True dark: C dark',
  ]);
  assert.deepEqual(shop.sellsAt, ['A', 'B', 'C']);
  const [first, second] = shop.machines;
  assert.equal(second!.darkFor, 31_000);
  assert.ok(second!.heardAgo! > 31_000 && first!.heardAgo! < 11_000);
  const inVain = second!.booths[0]!.inVain;
  assert.ok(inVain > 0);
  assert.equal(inVain, shop.inVain);
  const { asks } = reel.film.users[0]!;
  const lost = asks.filter(([sent, , , isAnswered]) => (
    sent <= shop.at && isAnswered === 0));
  assert.equal(lost.length, inVain);
});

test('after the silence passengers go elsewhere, and nobody waits', () => {
  const shop = at(LATEST);
  assert.deepEqual(told(shop), [
    'node-1 True: A open, B open', 'node-2 Unknown dark: C dark',
  ]);
  assert.deepEqual(shop.sellsAt, ['A', 'B']);
  assert.equal(shop.machines[1]!.booths[0]!.inVain, 0);
});

test('five minutes later a new counter sells on the other machine', () => {
  const shop = at(EVICTED);
  assert.deepEqual(told(shop), [
    'node-1 True: A open, B open, D open', 'node-2 Unknown dark: C dark',
  ]);
  assert.deepEqual(shop.sellsAt, ['A', 'B', 'D']);
});

test('each answered request is one passenger, waiting, walking or on board',
  () => {
    for (let t = CUT - 10; t < CUT + 10; t += 0.7) {
      const { passengers, onBoard } = at(t);
      const answered = reel.film.users[0]!.asks
        .filter(([sent, , , isAnswered]) => (
          sent <= t * 1_000 && isAnswered === 1));
      const here = passengers.filter(({ fate }) => fate !== 'in-vain');
      assert.equal(here.length + onBoard, answered.length);
    }
  });

test('where no counter sells, passengers find none', async () => {
  const dark = await shopRun({ 35: 'crash node-1', 37: 'crash node-2' }, 110);
  const shop = shopAt(dark, 110_000);
  assert.deepEqual(shop.sellsAt, []);
  assert.ok(shop.passengers.some(({ booth }) => booth === ''));
});
