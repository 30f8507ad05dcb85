// Inputs for the test cases: every zone of up to 60 nodes for `zoneRate`, which
// covers both sides of each threshold, and each nonzero rate for the limiter.

import type { PerSecond, ZoneCount } from './contract.ts';

export interface ZoneInput {
  readonly zone: ZoneCount;
  readonly allDark: boolean;
}

export type Input = ZoneInput | { readonly rate: PerSecond };

/** The largest zone to test. It exceeds 50 nodes, the size above which a zone
 *  counts as large. */
const NODES_MAX = 60;

/** Yields the test inputs, smallest zones first. Zones in which every node is
 *  ready are left out, because they have no node to taint. */
export function* inputs(): Generator<Input> {
  for (let all = 1; all <= NODES_MAX; all += 1) {
    for (let notReady = 1; notReady <= all; notReady += 1) {
      yield { zone: { ready: all - notReady, notReady }, allDark: false };
    }
    yield { zone: { ready: 0, notReady: all }, allDark: true };
  }
  for (const rate of [0.1, 0.01]) yield { rate };
}
