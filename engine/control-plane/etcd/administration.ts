// etcd's admin requests: member status, adding, promoting and removing members,
// and moving leadership.
// Upstream: etcd server/etcdserver/server.go (AddMember, PromoteMember,
// RemoveMember, MoveLeader). Unlike upstream, only the leader accepts changes,
// and it does not check the members' health first.

import type { MemberId, Membership, Raft } from './raft/index.ts';

export type MemberChange =
  | { readonly memberAdd: MemberId; readonly isLearner?: boolean }
  | { readonly memberPromote: MemberId }
  | { readonly memberRemove: MemberId };

export type AdminRequest =
  | MemberChange
  | { readonly moveLeader: MemberId }
  /** Returns one member's local view of the cluster, without contacting the
   *  others. */
  | { readonly memberStatus: true };

const LEARNERS_MAX = 1;
/** The fraction of the leader's log that a Raft learner (a non-voting member)
 *  must have before it can be promoted. */
const READY_SHARE = 0.9;

/** Returns the membership after a change, or etcd's error message if the change
 *  is not allowed. */
export function membersAfter(
  change: MemberChange, raft: Raft,
): Membership | string {
  const { membership: { voters, learners }, lastIndex } = raft.status;
  if ('memberAdd' in change) {
    const { memberAdd: id, isLearner = false } = change;
    if ([...voters, ...learners].includes(id)) return 'member ID already exist';
    if (!isLearner) return { voters: [...voters, id], learners };
    return learners.length >= LEARNERS_MAX
      ? 'too many learner members in cluster'
      : { voters, learners: [...learners, id] };
  }
  const id = 'memberRemove' in change
    ? change.memberRemove : change.memberPromote;
  if (![...voters, ...learners].includes(id)) return 'member not found';
  const without = {
    voters: voters.filter((each) => each !== id),
    learners: learners.filter((each) => each !== id),
  };
  if ('memberRemove' in change) {
    return without.voters.length > 0 ? without
      : 're-configuration failed due to not enough started members';
  }
  if (voters.includes(id)) return 'can only promote a learner member';
  return raft.matchOf(id) < READY_SHARE * lastIndex
    ? 'can only promote a learner member which is in sync with leader'
    : { ...without, voters: [...voters, id] };
}

/** Picks the next leader: the voter that has replicated the most of the log,
 *  because it can take over soonest. Upstream picks the voter that has been
 *  connected longest. */
export function bestSuccessor(raft: Raft): MemberId | undefined {
  const { leader, membership } = raft.status;
  return membership.voters.filter((id) => id !== leader)
    .sort((a, b) => raft.matchOf(b) - raft.matchOf(a))[0];
}
