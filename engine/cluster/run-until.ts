// Advances virtual time until a condition holds or a time limit is reached, and
// parses the durations that callers pass.

import type { Kernel } from '../kernel/kernel.ts';
import { microsOf } from '../kernel/time.ts';
import type { Micros, Millis } from '../kernel/time.ts';
import { parseDuration } from '../machinery/api/duration.ts';
import type { EntryBody } from '../machinery/contract/journal.ts';
import type { Duration } from './options.ts';

const LIMIT_MS: Millis = 600_000;

export interface Watch {
  readonly isThere: () => boolean;
  nextLook(end: Micros): Micros;
}

export function runUntil(
  kernel: Kernel<EntryBody>,
  watch: Watch,
  limitMs: Millis = LIMIT_MS,
): boolean {
  const end = kernel.now + microsOf(limitMs);
  while (!watch.isThere() && kernel.now < end) {
    kernel.run(watch.nextLook(end), watch.isThere);
  }
  return watch.isThere();
}

export async function runUntilAsync(
  kernel: Kernel<EntryBody>,
  watch: Watch,
  limitMs: Millis = LIMIT_MS,
): Promise<boolean> {
  const end = kernel.now + microsOf(limitMs);
  while (!watch.isThere() && kernel.now < end) {
    await kernel.runAsync(watch.nextLook(end), watch.isThere);
  }
  return watch.isThere();
}

export function microsIn(duration: Duration): Micros {
  const ms = typeof duration === 'number' ? duration : parseDuration(duration);
  if (ms !== undefined && ms >= 0 && ms < Infinity) return microsOf(ms);
  throw new Error(`expected a duration such as 5m or 30s, found "${duration}"`);
}
