// Inputs for the test cases: every zone of up to 60 nodes for `zoneRate`, which
// covers both sides of each threshold, sequences of calls to the limiter, and
// lists of taints for `withTaints`.

import type { Millis, v1 } from '#engine';
import { deepFreeze } from '#kit';
import { NOT_READY, UNREACHABLE } from './contract.ts';
import type { PerSecond, TaintKeys, ZoneCount } from './contract.ts';

export interface ZoneInput {
  readonly zone: ZoneCount;
  readonly allDark: boolean;
}

/** Measures how long the limiter makes a node wait at `rate`. */
export interface LimiterInput {
  readonly rate: PerSecond;
  /** What came before: nothing, a taint in the same zone or in another one, a
   *  taint that followed a long quiet period, a taint at `earlierRate`, or a
   *  taint followed by `STOP_MS` at a rate of 0. */
  readonly after: 'nothing' | 'taint' | 'other-zone' | 'quiet' | 'rate-change'
    | 'stop';
  /** Whether the controller's clock starts at 0, not at a large value. */
  readonly startsAtZero?: boolean;
  readonly earlierRate?: PerSecond;
}

export interface TaintsInput {
  readonly before: readonly v1.Taint[];
  readonly keys: TaintKeys;
}

export type Input = ZoneInput | LimiterInput | TaintsInput;

/** The length of the quiet period, and the longest wait that is measured. */
export const LONG_MS: Millis = 250_000;
/** How long the rate stays at 0 in the 'stop' case. It is shorter than the
 *  interval, so a limiter that forgets its last taint acts too early. */
export const STOP_MS: Millis = 5_000;
export const DATE = '2026-12-01T09:00:00Z';
const EARLIER = '2026-12-01T08:00:00Z';

const FOREIGN: readonly v1.Taint[] = [
  { key: 'dedicated', value: 'db', effect: 'NoSchedule' },
  { key: 'dedicated', value: 'db', effect: 'NoExecute' },
  { key: 'maintenance', effect: 'NoExecute', timeAdded: EARLIER },
  { key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' },
  { key: 'slow', effect: 'PreferNoSchedule' },
];

const KEYS: readonly TaintKeys[] = [
  {}, { noSchedule: NOT_READY }, { noExecute: UNREACHABLE },
  { noSchedule: NOT_READY, noExecute: NOT_READY },
  { noSchedule: UNREACHABLE, noExecute: NOT_READY },
  { noSchedule: UNREACHABLE, noExecute: UNREACHABLE },
];

/** The controller's own taints for these keys. */
export function taintsOf(keys: TaintKeys, timeAdded: string): v1.Taint[] {
  return ([['NoSchedule', keys.noSchedule], ['NoExecute', keys.noExecute]] as
    const).flatMap(([effect, key]) =>
    (key === undefined ? [] : [{ key, effect, timeAdded }]));
}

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
  for (const rate of [0.1, 0.01, 0]) yield { rate, after: 'nothing' };
  for (const rate of [0.1, 0.01]) yield { rate, after: 'taint' };
  yield { rate: 0.1, after: 'other-zone' };
  yield { rate: 0.1, after: 'quiet' };
  for (const [earlierRate, rate] of [[0.01, 0.1], [0.1, 0.01], [0.1, 0]]) {
    yield { rate: rate!, after: 'rate-change', earlierRate: earlierRate! };
  }
  yield { rate: 0.1, after: 'stop' };
  yield { rate: 0.1, after: 'nothing', startsAtZero: true };
  yield { rate: 0.1, after: 'taint', startsAtZero: true };
  for (const foreign of [[], FOREIGN]) {
    for (const old of KEYS) {
      const before = [...foreign, ...taintsOf(old, EARLIER)];
      for (const keys of KEYS) yield deepFreeze({ before, keys });
    }
  }
}
