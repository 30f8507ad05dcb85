// API reference examples for the clock, pending calls and random numbers.

import type {
  Call, Clock, Key, Millis, Process, Random, Timer, v1, WaitOptions,
} from '#engine';
import {
  all, first, formatTime, keyOf, parseDuration, parseTime,
} from '#engine';
import type { Examples } from './example.ts';

export const time: Examples = {
  async Clock(ctx) {
    const clock: Clock = ctx.clock;
    await clock.sleep(1_000);
    ctx.log('a second later'); // a second later
  },

  async 'ctx.clock.now'(ctx) {
    const before: Millis = ctx.clock.now();
    await ctx.clock.sleep(4_000);
    ctx.log(`${ctx.clock.now() - before} ms`); // 4000 ms
  },

  'ctx.clock.date'(ctx) {
    const lastTransitionTime = ctx.clock.date();
    ctx.log(lastTransitionTime.slice(0, 16)); // 2026-01-31T08:00
  },

  'ctx.clock.microDate'(ctx) {
    const renewTime = ctx.clock.microDate();
    ctx.log(renewTime.slice(0, 16)); // 2026-01-31T08:00
  },

  async 'ctx.clock.sleep'(ctx) {
    ctx.log('now'); // now
    await ctx.clock.sleep(2_000);
    ctx.log('two seconds later'); // two seconds later
  },

  async WaitOptions(ctx) {
    const idle: WaitOptions = { idle: true };
    await ctx.clock.sleep(2_000, idle);
    ctx.log('two seconds later'); // two seconds later
  },

  'ctx.clock.after'(ctx) {
    ctx.clock.after(500, () => ctx.log('half a second later'));
    // half a second later
  },

  async 'ctx.clock.every'(ctx) {
    const timer = ctx.clock.every(1_000, () => ctx.log('tick')); // tick
    await ctx.clock.sleep(1_500);
    timer.cancel();
  },

  'timer.cancel'(ctx) {
    const timer: Timer = ctx.clock.after(500, () => ctx.log('never'));
    timer.cancel();
    ctx.log('cancelled'); // cancelled
  },

  async Call(ctx) {
    const call: Call<v1.Node> = ctx.client.nodes.get('node-1');
    const node = await call;
    ctx.log(node.metadata.name); // node-1
  },

  async 'call.catch'(ctx) {
    const call = ctx.client.pods.get('default/gone');
    const pod = await call.catch(() => undefined);
    ctx.log(`${pod}`); // undefined
  },

  async 'call.finally'(ctx) {
    const call = ctx.client.nodes.get('node-1');
    await call.finally(() => ctx.log('answered')); // answered
  },

  async all(ctx) {
    const { nodes } = ctx.client;
    const found = await all([nodes.get('node-1'), nodes.get('node-1')]);
    ctx.log(found.map(keyOf).join()); // node-1,node-1
  },

  async first(ctx) {
    await first([ctx.clock.sleep(1_000), ctx.clock.sleep(60_000)]);
    ctx.log('one second later'); // one second later
  },

  Process(ctx) {
    ctx.spawn('nap', function* (): Process {
      yield* ctx.clock.sleep(1_000); ctx.log('awake'); // awake
    });
  },

  Random(ctx) {
    const roll = (random: Random) => random.integer(1, 6);
    ctx.log(`${roll(ctx.random) <= 6}`); // true
  },

  'ctx.random.next'(ctx) {
    const share = ctx.random.next();
    ctx.log(`${share >= 0 && share < 1}`); // true
  },

  'ctx.random.integer'(ctx) {
    const die = ctx.random.integer(1, 6);
    ctx.log(`${die >= 1 && die <= 6}`); // true
  },

  'ctx.random.fork'(ctx) {
    const one = ctx.random.fork('jitter').next();
    const other = ctx.random.fork('jitter').next();
    ctx.log(`${one === other}`); // true
  },

  parseTime(ctx) {
    const from = parseTime('2026-01-31T08:00:00Z');
    const to = parseTime('2026-01-31T08:00:01.5Z');
    ctx.log(`${to - from} ms`); // 1500 ms
  },

  formatTime(ctx) {
    const aMinuteLater = parseTime('2026-01-31T08:00:00Z') + 60_000;
    ctx.log(formatTime(aMinuteLater)); // 2026-01-31T08:01:00Z
  },

  parseDuration(ctx) {
    ctx.log(`${parseDuration('1m30s')} ms`); // 90000 ms
  },

  Key(ctx, { pod }) {
    const key: Key = keyOf(pod);
    ctx.log(key); // default/web
  },
};
