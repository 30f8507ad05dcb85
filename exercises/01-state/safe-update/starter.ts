// Counts a passenger who boards the ferry. So far it works only if no other
// call runs at the same time: run it, and see 41 + 1 + 1 come to 42.
// Real thing: RetryOnConflict in client-go/util/retry.

import type { Context } from './contract.ts';

const KEY = 'ferry/passengers';

export async function addPassenger(ctx: Context): Promise<number> {
  // TODO 2: what if the server rejects the write? `isConflict` from #engine
  // recognizes that error.

  // TODO 3: how long do you wait, and when do you give up?
  return await tryOnce(ctx);
}

async function tryOnce(ctx: Context): Promise<number> {
  const read = await ctx.client.configMaps.get(KEY);
  const count = Number(read.data?.['count'] ?? 0) + 1;
  // TODO 1: how can the server know which state this write is based on? And
  // what happens to the rest of the ConfigMap?
  await ctx.client.configMaps.update({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { namespace: 'ferry', name: 'passengers' },
    data: { ...read.data, count: String(count) },
  });
  return count;
}
