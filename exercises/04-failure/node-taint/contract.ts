// What node-controller.ts exports in this stage: the watchkeeper of stage
// one, and how its verdicts become taints.

import type { Millis, v1 } from '#engine';
import type { Watchkeeper } from '../node-heartbeat/contract.ts';

// ---- stage one ----

export * from '../node-heartbeat/contract.ts';

// ---- stage two ----

export const NOT_READY = 'node.kubernetes.io/not-ready';
export const UNREACHABLE = 'node.kubernetes.io/unreachable';
export type TaintKey = typeof NOT_READY | typeof UNREACHABLE;

/** Others write taints too, with other keys. They are not yours. */
export function isOurs({ key }: v1.Taint): boolean {
  return key === NOT_READY || key === UNREACHABLE;
}

/** A node's Ready condition, as it is stored. */
export type Ready = 'True' | 'False' | 'Unknown';

/** The taints of yours that a node is to have; without a key, none. */
export interface TaintKeys {
  readonly noSchedule?: TaintKey | undefined;
  readonly noExecute?: TaintKey | undefined;
}

/** '' for nodes without a zone's label: they form one zone. */
export type ZoneKey = string;

export interface ZoneCount {
  readonly ready: number;
  readonly notReady: number;
}

/** Nodes a second: 0.1 is one in 10 s. */
export type PerSecond = number;

export interface Limiter {
  /** Asked when a node of the zone waits for its NoExecute taint, until you
   *  say yes. Each yes is one node. */
  mayTaint(zone: ZoneKey, now: Millis): boolean;
}

/** What the harness finds in your file. */
export interface Learner {
  createWatchkeeper(options: {
    readonly graceMs: Millis;
    readonly startupGraceMs: Millis;
  }): Watchkeeper;
  taintsFor(ready: Ready): TaintKeys;
  zoneRate(zone: ZoneCount, allDark: boolean): PerSecond;
  createLimiter(rateOf: (zone: ZoneKey) => PerSecond): Limiter;
  /** All taints that the node is to have. `date` is for those that are new. */
  withTaints(
    before: readonly v1.Taint[],
    keys: TaintKeys,
    date: string,
  ): readonly v1.Taint[];
}
