// The small Raft clusters to search: each member's initial state, and how often
// the member may time out and crash. Every message ordering within those limits
// is explored.

import type { v1 } from '#engine';
import type { MemberId, Position, Saved } from './contract.ts';

export interface MemberSetup {
  readonly saved: Saved;
  readonly last: Position;
  readonly timeouts: number;
  readonly crashes: number;
  /** Whether the member receives no messages. */
  readonly isDown: boolean;
}

export type Setup = readonly MemberSetup[];

/** A scenario creates a ConfigMap of this name to make the harness explore all
 *  Raft message orderings. */
export const ORDERINGS = 'orderings';

export function nameOf(index: number): MemberId {
  return `cp-${index + 1}`;
}

function member(term: number, more: Partial<MemberSetup> = {}): MemberSetup {
  return {
    saved: { term, vote: null }, last: { term: 0, index: 0 },
    timeouts: 0, crashes: 0, isDown: false, ...more,
  };
}

function voter(
  term: number, vote: MemberId, more: Partial<MemberSetup>,
): MemberSetup {
  return member(term, { saved: { term, vote }, ...more });
}

function log(term: number, index: number): Pick<MemberSetup, 'last'> {
  return { last: { term, index } };
}

const ONCE = { timeouts: 1 };
const TWICE = { timeouts: 2 };
const CRASH = { crashes: 1 };
const DOWN = { isDown: true };

/** Log positions that expose wrong comparisons. Some of the numbers sort
 *  differently as strings. One index is so large that it outweighs the term in
 *  any weighted sum of the two. */
const ENDS = [
  log(0, 0), log(1, 1), log(1, 2), log(2, 2), log(9, 9), log(9, 10),
  log(9, 5_000_000_000), log(10, 3), log(10, 10),
];

/** Raft clusters that test the log comparison in voting: every candidate log
 *  against every voter log, with voters in two different terms. */
const LOGS = ENDS.flatMap((theirs) => ENDS.map((ours): Setup => [
  member(10, ours), member(10, { ...theirs, ...ONCE }), member(11, ours),
]));

export const SETUPS: readonly Setup[] = [
  // One candidate, in clusters of three, four and five.
  [member(0, ONCE), member(0), member(0)],
  [member(0), member(0), member(0), member(0, ONCE)],
  [member(0), member(0), member(0, ONCE), member(0), member(0)],
  // Two candidates. In some of these clusters, a candidate or the deciding
  // voter crashes.
  [member(0, ONCE), member(0, CRASH), member(0, ONCE)],
  [member(0, { ...ONCE, ...CRASH }), member(0, ONCE), member(0)],
  [member(0, ONCE), member(0, ONCE), member(0, { ...ONCE, ...DOWN })],
  [member(0, ONCE), member(0, ONCE), member(0), member(0)],
  [member(0, ONCE), member(0), member(0), member(0, DOWN), member(0, ONCE)],
  // Candidates retry while the replies to their first attempt are still in
  // flight.
  [member(8, TWICE), member(8, ONCE), member(8)],
  [member(8, { ...TWICE, ...CRASH }), member(8), member(8)],
  [member(1), member(1, TWICE), member(1), member(1, DOWN), member(1, DOWN)],
  // Members start in different terms, so leaders and candidates get deposed.
  [member(1, ONCE), member(1), member(4, ONCE)],
  [member(1, TWICE), member(1), member(4, { ...ONCE, ...DOWN })],
  [member(2, { ...TWICE, ...CRASH }), member(2), member(5, CRASH)],
  [member(3, ONCE), member(2, { ...ONCE, ...CRASH }), member(3, DOWN)],
  [member(1, ONCE), member(1), member(1), member(3), member(3, DOWN)],
  // Logs differ, so a member may enter a later term without voting in it.
  [member(2, { ...log(1, 5), ...ONCE }), member(2, { ...log(2, 3), ...CRASH }),
    member(2, { ...log(2, 4), ...ONCE })],
  [member(2, { ...log(2, 4), ...TWICE }), member(2, log(2, 3)),
    member(3, { ...log(1, 5), ...ONCE })],
  // Members start with saved votes, for the candidate or for another member.
  [member(6, TWICE), voter(7, 'cp-3', CRASH), voter(7, 'cp-3', DOWN)],
  [member(6, ONCE), member(6), voter(7, 'cp-4', CRASH), voter(7, 'cp-4', DOWN),
    member(6)],
  [member(1, TWICE), voter(1, 'cp-1', log(1, 1)), voter(2, 'cp-3', log(1, 1))],
  [member(1, ONCE), voter(3, 'cp-1', log(2, 1)), voter(3, 'cp-3', log(2, 1))],
  [member(4, ONCE), voter(2, 'cp-2', log(1, 1)), member(2, DOWN)],
  ...LOGS,
];

/** Returns the clusters that the ConfigMap lists, or else the standard ones. */
export function setupsIn({ data }: Pick<v1.ConfigMap, 'data'>) {
  const text = data?.['setups'];
  return text === undefined ? SETUPS : JSON.parse(text) as readonly Setup[];
}
