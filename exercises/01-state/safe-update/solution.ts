// Counts a passenger who boards the ferry. Each write carries the version that
// it is based on, so the server rejects it if another client wrote first.
// Real thing: RetryOnConflict in client-go/util/retry.

import { isConflict } from '#engine';
import type { Context } from './contract.ts';

const KEY = 'ferry/passengers';
const TRIES = 5;
const FIRST_WAIT_MS = 10;

export async function addPassenger(ctx: Context): Promise<number> {
  let waitMs = FIRST_WAIT_MS;
  for (let tries = 1; ; tries += 1) {
    try {
      return await tryOnce(ctx);
    } catch (error) {
      if (!isConflict(error) || tries === TRIES) throw error;
    }
    await ctx.clock.sleep(waitMs);
    waitMs *= 2;
  }
}

async function tryOnce(ctx: Context): Promise<number> {
  const read = await ctx.client.configMaps.get(KEY);
  const count = Number(read.data?.['count'] ?? 0) + 1;
  // Spreading `read` keeps its metadata, and the resourceVersion in it.
  await ctx.client.configMaps.update({
    ...read,
    data: { ...read.data, count: String(count) },
  });
  return count;
}
