// Quorum arithmetic. Raft's safety rests on the fact that any two majorities
// overlap.
// Upstream: etcd-io/raft quorum/majority.go. There is no joint consensus here,
// because members are added and removed one at a time.

import type { MemberId, Membership } from './messages.ts';

// #region majority
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Returns the highest value, such as a log index, that a majority of the
 *  voters has reached. */
export function reachedByMajority(
  { voters }: Membership,
  reached: (voter: MemberId) => number,
): number {
  const descending = voters.map(reached).sort((a, b) => b - a);
  return descending[majorityOf(voters.length) - 1] ?? 0;
}
// #endregion majority

export function isMajority(
  { voters }: Membership,
  agrees: (voter: MemberId) => boolean,
): boolean {
  return voters.filter(agrees).length >= majorityOf(voters.length);
}

/** Whether two memberships differ by at most one voter, which guarantees that
 *  their majorities overlap. */
export function isOneStep(from: Membership, to: Membership): boolean {
  const gone = from.voters.filter((id) => !to.voters.includes(id));
  const fresh = to.voters.filter((id) => !from.voters.includes(id));
  return to.voters.length > 0 && gone.length + fresh.length <= 1;
}
