// The rate at which the real node lifecycle controller taints a zone's nodes.

import type { PerSecond, ZoneCount } from './contract.ts';
import type { Input } from './inputs.ts';

/** How fast a zone's nodes get NoExecute taints: one every 10 s ('usual'), one
 *  every 100 s ('slow') or not at all ('hold'). 'dark' means that no node in
 *  any zone is ready, and then existing taints are removed too. */
export type Mode = 'usual' | 'slow' | 'hold' | 'dark';

export const RATE: Readonly<Record<Mode, PerSecond>> =
  { usual: 0.1, slow: 0.01, hold: 0, dark: 0 };

/** A zone is partially disrupted if the nodes that are not ready number more
 *  than `MANY`, and make up at least `SHARE` of the zone. */
export const MANY = 2;
const SHARE = 0.55;
/** A zone with more nodes than this is large. */
const SMALL_MAX = 50;

export function modeOf({ ready, notReady }: ZoneCount): Mode {
  const all = ready + notReady;
  const isDisrupted = ready > 0 && notReady > MANY && notReady / all >= SHARE;
  if (!isDisrupted) return 'usual';
  return all > SMALL_MAX ? 'slow' : 'hold';
}

/** Correct answers may round rates and measure time differently. */
const RATE_TOLERANCE = 1e-6;
const PAUSE_TOLERANCE_MS = 1_000;

interface Expectation {
  readonly mode: Mode;
  /** A zone's rate, or the milliseconds between two taints at a given rate. */
  readonly value: number;
  readonly tolerance: number;
}

export function expectationFor(input: Input): Expectation {
  if ('rate' in input) {
    const mode = input.rate === RATE.slow ? 'slow' : 'usual';
    return { mode, value: 1_000 / input.rate, tolerance: PAUSE_TOLERANCE_MS };
  }
  const mode = input.allDark ? 'dark' : modeOf(input.zone);
  return { mode, value: RATE[mode], tolerance: RATE_TOLERANCE };
}
