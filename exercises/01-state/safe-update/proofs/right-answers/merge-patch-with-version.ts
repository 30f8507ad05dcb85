// Uses a merge patch with the count and the version, and returns the count from
// the response.

import { isConflict } from '#engine';
import type { Context } from '../../contract.ts';

const KEY = 'ferry/passengers';

export async function addPassenger(ctx: Context): Promise<number> {
  const waits = [10, 20, 40, 80];
  for (;;) {
    const { metadata: { resourceVersion }, data = {} } =
      await ctx.client.configMaps.get(KEY);
    const count = `${parseInt(data['count'] ?? '0', 10) + 1}`;
    try {
      const stored = await ctx.client.configMaps.patch(KEY, {
        merge: { metadata: { resourceVersion }, data: { count } },
      });
      return Number(stored.data!['count']);
    } catch (error) {
      if (!isConflict(error) || waits.length === 0) throw error;
      await ctx.clock.sleep(waits.shift()!);
    }
  }
}
