// Uses a helper like client-go's RetryOnConflict, with jitter in its waits.

import { isConflict } from '#engine';
import type { Context } from '../../contract.ts';

async function retryOnConflict<T>(
  { clock, random }: Context, change: () => Promise<T>,
): Promise<T> {
  for (const ms of [10, 20, 40, 80]) {
    try {
      return await change();
    } catch (error) {
      if (!isConflict(error)) throw error;
      await clock.sleep(ms * (1 + random.next()));
    }
  }
  return await change();
}

export function addPassenger(ctx: Context): Promise<number> {
  const { configMaps } = ctx.client;
  return retryOnConflict(ctx, async () => {
    const read = await configMaps.get('ferry/passengers');
    const count = Number(read.data?.['count'] ?? 0) + 1;
    ctx.log(`about to write ${count}`);
    await configMaps.update({
      ...read, data: { ...read.data, count: count.toFixed(0) },
    });
    return count;
  });
}
