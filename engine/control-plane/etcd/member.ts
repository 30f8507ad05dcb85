// One member of a multi-member etcd cluster, which serves both clients and Raft
// peers.
// Upstream: etcd server/etcdserver/v3_server.go. In this simulator, clients and
// peers use the same address.

import type { Process } from '../../kernel/process.ts';
import type { Peer } from '../../machinery/contract/component.ts';
import type {
  StorageAnswer, StorageRequest,
} from '../apiserver/store/storage.ts';
import { bestSuccessor, membersAfter } from './administration.ts';
import type { AdminRequest, MemberChange } from './administration.ts';
import { Consensus, declined, dropped, REQUEST_MS } from './consensus.ts';
import type { Write } from './consensus.ts';
import type { MemberId, Message } from './raft/index.ts';
import type { MemberContext } from './raft-node.ts';
import { refusal } from './replica.ts';
import { ENTRIES_BETWEEN_SNAPSHOTS } from './wal.ts';

export interface MemberOptions {
  /** The initial members of the cluster. Empty for a member that joins
   *  later. */
  readonly members: readonly MemberId[];
  /** The number of log entries between snapshots. After a snapshot, half that
   *  many entries are kept for followers that lag behind. */
  readonly snapshotCount?: number;
}

type Request = StorageRequest | AdminRequest | { readonly raft: Message };

/** Creates an etcd member, which listens on an address equal to its component
 *  name. */
export function etcdMember(
  { members, snapshotCount = ENTRIES_BETWEEN_SNAPSHOTS }: MemberOptions,
): (ctx: MemberContext) => void {
  return (ctx) => {
    const first = { voters: members, learners: [] };
    const member = new Member(ctx, new Consensus(ctx, first, snapshotCount));
    ctx.network.listen(ctx.name, (request, peer) =>
      member.serve(request as Request, peer));
    ctx.onStop(() => member.handOver());
  };
}

class Member {
  readonly #ctx: MemberContext;
  readonly #consensus: Consensus;

  constructor(ctx: MemberContext, consensus: Consensus) {
    this.#ctx = ctx;
    this.#consensus = consensus;
    consensus.node.start();
  }

  *serve(request: Request, peer: Peer): Process<StorageAnswer> {
    const { node } = this.#consensus;
    if ('raft' in request) {
      const message = request.raft;
      if (message.from === peer.name) node.act((raft) => raft.step(message));
      return { ok: null };
    }
    const write = writeIn(request);
    if (write !== undefined) return yield* this.#consensus.write(write);
    try {
      return { ok: yield* this.#answer(request, peer) };
    } catch (error) {
      return refusal(error);
    }
  }

  /** Transfers leadership on graceful shutdown, so that the others need not
   *  wait for an election timeout. */
  *handOver(): Process {
    const { node } = this.#consensus;
    const successor = node.act(bestSuccessor);
    if (node.status.role !== 'leader' || successor === undefined) return;
    yield* this.#moveLeader(successor);
  }

  *#answer(request: Request, { stream }: Peer): Process<unknown> {
    const consensus = this.#consensus;
    if ('memberStatus' in request) return consensus.node.status;
    if ('watch' in request) {
      if (stream === undefined) throw new Error('a watch comes on a stream');
      consensus.watch(request.watch, stream);
      return consensus.replica.status;
    }
    if ('range' in request) {
      if (request.range.serializable !== true) yield* consensus.catchUp();
      return consensus.replica.range(request.range);
    }
    if ('status' in request) {
      yield* consensus.catchUp();
      return consensus.replica.status;
    }
    if (consensus.node.status.role !== 'leader') throw declined('not leader');
    if (!('moveLeader' in request)) {
      return yield* this.#change(request as MemberChange);
    }
    if (yield* this.#moveLeader(request.moveLeader)) return null;
    throw declined('bad leader transferee');
  }

  *#change(change: MemberChange): Process<unknown> {
    const { node } = this.#consensus;
    const members = node.act((raft) => membersAfter(change, raft));
    if (typeof members === 'string') throw declined(members);
    const { term, lastIndex } = node.status;
    if (!node.act((raft) => raft.changeMembers(members))) throw dropped();
    const isDone = (): boolean => node.status.term === term
      && node.status.commit > lastIndex;
    if (yield* this.#consensus.until(isDone, this.#deadline)) return members;
    throw new Error('etcdserver: request timed out');
  }

  *#moveLeader(to: MemberId): Process<boolean> {
    const { node } = this.#consensus;
    const isDone = (): boolean => node.status.leader === to;
    return isDone() || (node.act((raft) => raft.transferTo(to))
      && (yield* this.#consensus.until(isDone, this.#deadline)));
  }

  get #deadline(): number {
    return this.#ctx.clock.now() + REQUEST_MS;
  }
}

function writeIn(request: Request): Write | undefined {
  if ('txn' in request || 'compact' in request) return request;
  if ('leaseGrant' in request) return { ttlSeconds: request.leaseGrant };
  if ('leaseRevoke' in request) return { revoke: request.leaseRevoke };
  if ('leaseKeepAlive' in request) return { keepAlive: request.leaseKeepAlive };
  return undefined;
}
