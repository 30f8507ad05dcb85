// Uses timers and callbacks instead of a loop, and a strategic merge patch.

import { isConflict } from '#engine';
import type { Context } from '../../contract.ts';

const KEY = 'ferry/passengers';

export function addPassenger({ client, clock }: Context): Promise<number> {
  return new Promise((resolve, reject) => {
    const attempt = (waitMs: number): void => {
      client.configMaps.get(KEY).then(({ metadata, data }) =>
        client.configMaps.patch(KEY, {
          strategic: {
            metadata: { resourceVersion: metadata.resourceVersion },
            data: { count: String(Number(data?.['count'] ?? 0) + 1) },
          },
        }),
      ).then(({ data }) => resolve(Number(data?.['count'])), (error) => {
        if (!isConflict(error) || waitMs > 80) reject(error);
        else clock.after(waitMs, () => attempt(2 * waitMs));
      });
    };
    attempt(10);
  });
}
