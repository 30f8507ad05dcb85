// A submission for the first-loop exercise that triggers the differences
// between JavaScript engines: built-in errors and their line numbers, infinite
// recursion, tail calls, and built-ins that only new browsers have. It must
// fail with the same verdict everywhere.

import { isNotFound, keyOf } from '#engine';
import type { ComponentContext, v1 } from '#engine';

type Loose = Record<string, Record<string, never>>;

const parsed = (text: string): unknown => JSON.parse(text);
const above = (depth: number): number => below(depth + 1);
const below = (depth: number): number => above(depth + 1);

/** Triggers each engine-specific behavior and logs the result in several
 *  forms. */
async function tell(ctx: ComponentContext): Promise<void> {
  const ways: readonly (() => unknown)[] = [
    () => (ctx as unknown as Loose)['nothing']!['at'],
    () => parsed('{'),
    () => above(0),
    () => 'a'.repeat(-1),
    () => {
      throw new TypeError('a text of its own');
    },
    async () => decodeURI('%'),
    () => Promise.any([Promise.reject(new Error('no'))]),
    () => Reflect.ownKeys(new Error('made')).length > 9,
    () => new Error('made, not thrown').stack,
  ];
  for (const way of ways) {
    try {
      ctx.log(`fine: ${await way()}`);
    } catch (error) {
      ctx.log(`${error}, ${(error as Error).stack}`);
      console.log(error);
    }
  }
  const isNew = 'getOrInsert' in Map.prototype;
  if (isNew) ctx.log(`${(new Map() as unknown as Loose)['getOrInsert']}`);
  ctx.log(`new members: ${isNew}`);
  const iterator = Reflect.getPrototypeOf(Reflect.getPrototypeOf([].values())!);
  ctx.log(`members: ${[
    Object, Array, Map, Promise, RegExp, Symbol, JSON, Set.prototype,
    String.prototype, ArrayBuffer.prototype, DataView.prototype, iterator!,
  ].map((owner) => Reflect.ownKeys(owner).length).join()}`);
  ctx.log(`weak: ${new WeakSet([Symbol('key')]).has(Symbol('other'))}`);
}

let hasTold = false;

export async function keepOne(
  template: v1.Pod,
  ctx: ComponentContext,
): Promise<void> {
  if (!hasTold) await tell(ctx);
  hasTold = true;
  if (ctx.random.integer(0, 2) === 0) {
    ctx.log(`${(template as unknown as Loose)['status']!['phase']}`);
  }
  try {
    await ctx.client.pods.get(keyOf(template));
  } catch (error) {
    if (!isNotFound(error)) throw error;
    await ctx.client.pods.create(template);
  }
}
