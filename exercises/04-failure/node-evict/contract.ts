// What node-controller.ts exports in this stage: the stages before, and the
// second controller, which evicts.

import type { ComponentContext, Millis, v1 } from '#engine';
import type {
  Limiter, PerSecond, Ready, TaintKeys, Watchkeeper, ZoneCount, ZoneKey,
} from '../node-taint/contract.ts';

export * from '../node-taint/contract.ts';

// ---- stage three ----

/** When a Pod has to go, by your own clock. */
export type Deadline = Millis | 'now' | 'never';

/** What the Pod's DisruptionTarget condition says of it. */
export const WHY = {
  reason: 'DeletionByTaintManager',
  message: 'Taint manager: deleting due to NoExecute taint',
} as const;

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
  /** `taints` are the node's NoExecute taints, seen since `since`. */
  deadline(
    pod: v1.Pod,
    taints: readonly v1.Taint[],
    since: Millis,
  ): Deadline;
  runEviction(ctx: ComponentContext): Promise<void>;
}
