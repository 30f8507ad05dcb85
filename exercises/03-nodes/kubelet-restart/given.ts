// Redeclares the lookup function from stage one, because the `Container` type
// has a `restartCount` from this stage on.

import type { v1 } from '#engine';
import type { Container, PodNow } from './contract.ts';

export function named(
  { containers }: PodNow,
  { name }: v1.Container,
): Container | undefined {
  return containers.find((each) => each.name === name);
}
