// Tests that simulated network latencies vary over time, but are not affected
// by other traffic.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Latency } from '../../../engine/kernel/network.ts';
import { caller, echo, kernelWith, lines, pause } from './bare-kernel.ts';
import type { Start } from './bare-kernel.ts';

const drawn: Latency = (from, to, random) => random.integer(1_000, 3_000);

/** A client that calls the echo server, logs the reply, and waits 70 ms, 30
 *  times. */
const steady: Start = (realm) => realm.spawn('main', function* () {
  for (let asked = 0; asked < 30; asked += 1) {
    yield* realm.call('echo', asked, 2_000);
    realm.say('answered');
    yield* pause(realm, 70);
  }
});

function saidBy(
  name: string,
  parts: Readonly<Record<string, Start>>,
): readonly string[] {
  const kernel = kernelWith({ echo, steady, ...parts }, { latency: drawn });
  kernel.run(5_000_000);
  return lines(kernel).filter((line) => line.includes(` ${name} `));
}

test('the latency of a connection changes with time', () => {
  const times = saidBy('steady', {}).map((line) => Number.parseFloat(line));
  const waits = times.slice(1).map((at, i) => at - times[i]!);
  assert.equal(waits.length, 29);
  assert.ok(new Set(waits).size > 10, `${new Set(waits).size} of 29 differ`);
});

test('one more message leaves the latencies of other connections', () => {
  const alone = saidBy('steady', {});
  assert.deepEqual(saidBy('steady', { other: caller('echo') }), alone);
});

test('one more message leaves the latencies of its own connection', () => {
  const talkative: Start = (realm) => {
    realm.timer(500, () => realm.send('echo', 'one more'));
    steady(realm);
  };
  const said = saidBy('talkative', { talkative });
  assert.deepEqual(said, saidBy('talkative', { talkative: steady }));
});

test('two connections have latencies of their own', () => {
  const ofOther = saidBy('other', { other: steady });
  const times = (said: readonly string[]): readonly string[] =>
    said.map((line) => line.split(' ')[0]!);
  assert.notDeepEqual(times(ofOther), times(saidBy('steady', {})));
});
