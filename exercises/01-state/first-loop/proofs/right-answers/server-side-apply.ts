// Creates the Pod with server-side apply instead of a create request.

import type { ComponentContext, v1 } from '#engine';
import { isNotFound, keyOf } from '#engine';

export async function keepOne(
  template: v1.Pod,
  { client: { pods } }: ComponentContext,
): Promise<void> {
  const key = keyOf(template);
  const isThere = await pods.get(key).then(() => true, (error: unknown) => {
    if (isNotFound(error)) return false;
    throw error;
  });
  if (isThere) return;
  await pods.patch(key, { apply: template }, { fieldManager: 'keep-one' });
}
