// The rate at which the real node lifecycle controller taints a zone's nodes.

import type { Millis } from '#engine';
import type { PerSecond, ZoneCount } from './contract.ts';
import { STOP_MS } from './inputs.ts';
import type { LimiterInput, ZoneInput } from './inputs.ts';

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
export const RATE_TOLERANCE = 1e-6;
export const WAIT_TOLERANCE_MS: Millis = 1_000;

interface Expectation {
  readonly mode: Mode;
  readonly value: PerSecond;
}

export function expectationFor({ zone, allDark }: ZoneInput): Expectation {
  const mode = allDark ? 'dark' : modeOf(zone);
  return { mode, value: RATE[mode] };
}

/** The shortest and the longest time for which the limiter may make a node
 *  wait. */
export function waitFor(
  { rate, after }: LimiterInput,
): readonly [Millis, Millis] {
  if (rate === 0) return [Infinity, Infinity];
  if (after === 'nothing' || after === 'other-zone') return [0, 0];
  const interval = 1_000 / rate;
  // Accept a limiter whether or not it counts the time spent at a rate of 0.
  if (after === 'stop') {
    return [interval - STOP_MS, interval + WAIT_TOLERANCE_MS];
  }
  // After a change of rate, a new interval starts with the next call.
  const slack = after === 'rate-change' ? WAIT_TOLERANCE_MS : 0;
  return [interval, interval + slack];
}
