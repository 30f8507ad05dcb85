// Uses a JSON patch that sets the version, and the longest allowed waits.

import { isConflict } from '#engine';
import type { Context } from '../../contract.ts';

const KEY = 'ferry/passengers';

export async function addPassenger(ctx: Context, tries = 1): Promise<number> {
  const { metadata, data } = await ctx.client.configMaps.get(KEY);
  const count = Number(data?.['count'] ?? 0) + 1;
  const version = metadata.resourceVersion;
  const json = [
    { op: 'replace', path: '/metadata/resourceVersion', value: version },
    { op: 'add', path: '/data', value: { ...data, count: String(count) } },
  ];
  try {
    await ctx.client.configMaps.patch(KEY, { json });
    return count;
  } catch (error) {
    if (tries === 5 || !isConflict(error)) throw error;
  }
  await ctx.clock.sleep(10 << tries);
  return await addPassenger(ctx, tries + 1);
}
