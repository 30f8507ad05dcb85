// etcd with one member, which orders all writes and makes them durable.
// Upstream: etcd server/etcdserver (server.go, v3_server.go). Different: a
// member alone needs no election and no quorum; member.ts has one of several.

import type { Process } from '../../kernel/process.ts';
import type {
  Peer, Recording, ServerContext, Timer,
} from '../../machinery/contract/component.ts';
import type { Disk } from '../../machinery/contract/disk.ts';
import type {
  LeaseId, StorageAnswer, StorageRequest, TxnRequest,
} from '../apiserver/store/storage.ts';
import { StoreError } from './mvcc.ts';
import type { MvccStore, Revision, StoreSnapshot } from './mvcc.ts';
import { refusal, Replica } from './replica.ts';
import type { MakeStore, Proposal } from './replica.ts';
import { createStore } from './store.ts';
import { WriteAheadLog } from './wal.ts';

export type EtcdContext = ServerContext & Recording & {
  readonly disk: Disk;
};

export interface EtcdOptions {
  /** The slot etcd/store; a snapshot is only ever handed to a maker whose
   *  store wrote one. */
  readonly createStore?: (snapshot?: StoreSnapshot) => MvccStore;
}

/** Serves on the address that is its own name. */
export function createEtcd(options: EtcdOptions) {
  return (ctx: EtcdContext): void => {
    const member = new Member(ctx, options.createStore ?? createStore);
    ctx.network.listen(ctx.name, (request, peer) =>
      member.serve(request as StorageRequest, peer));
  };
}

export const etcd: (ctx: EtcdContext) => void = createEtcd({});

class Member {
  readonly #ctx: EtcdContext;
  readonly #replica: Replica;
  readonly #log: WriteAheadLog;
  #nextLeaseId: LeaseId;
  #leaseTimer: Timer | undefined;

  constructor(ctx: EtcdContext, makeStore: MakeStore) {
    this.#ctx = ctx;
    this.#log = new WriteAheadLog(ctx.disk);
    const { snapshot, proposals } = this.#log.recover(ctx.log);
    const replica = new Replica(ctx, makeStore, snapshot);
    this.#replica = replica;
    replica.isQuiet = true;
    for (const proposal of proposals) replica.apply(proposal);
    replica.isQuiet = false;
    this.#nextLeaseId = replica.leases.highestId + 1;
    this.#armLeases();
  }

  *serve(request: StorageRequest, peer: Peer): Process<StorageAnswer> {
    try {
      if (!('txn' in request)) return yield* this.#answer(request, peer);
      // Nearly all come this way, and each process in between would cost.
      const proposal = { txn: request.txn };
      yield* this.#log.append(proposal);
      const answer = this.#replica.apply(proposal);
      if (this.#log.isLong) this.#snapshot();
      return answer;
    } catch (error) {
      return refusal(error);
    }
  }

  *#answer(
    request: Exclude<StorageRequest, { readonly txn: TxnRequest }>,
    { stream }: Peer,
  ): Process<StorageAnswer> {
    const replica = this.#replica;
    if ('range' in request) return { ok: replica.range(request.range) };
    if ('compact' in request) return yield* this.#compact(request.compact);
    if ('leaseGrant' in request) {
      const grant = this.#nextLeaseId;
      this.#nextLeaseId += 1;
      return yield* this.#ofLease({ grant, ttlSeconds: request.leaseGrant });
    }
    if ('leaseKeepAlive' in request) {
      const now = this.#ctx.clock.now();
      const ttl = replica.leases.keepAlive(request.leaseKeepAlive, now);
      this.#armLeases();
      return { ok: ttl };
    }
    if ('leaseRevoke' in request) {
      const revoke = request.leaseRevoke;
      if (!replica.leases.has(revoke)) throw new StoreError('lease-not-found');
      return yield* this.#ofLease({ revoke });
    }
    if ('watch' in request) {
      if (stream === undefined) throw new Error('a watch comes on a stream');
      replica.watch(request.watch, stream);
    }
    return { ok: replica.status };
  }

  *#compact(compact: Revision): Process<StorageAnswer> {
    const { revision, compactedRevision } = this.#replica.status;
    if (compact <= compactedRevision) {
      throw new StoreError('compacted', compactedRevision);
    }
    if (compact > revision) throw new StoreError('future');
    yield* this.#log.append({ compact });
    return this.#replica.apply({ compact });
  }

  *#ofLease(proposal: Proposal): Process<StorageAnswer> {
    yield* this.#log.append(proposal);
    const answer = this.#replica.apply(proposal);
    this.#armLeases();
    return answer;
  }

  #armLeases(): void {
    this.#leaseTimer?.cancel();
    this.#leaseTimer = undefined;
    const next = this.#replica.leases.next();
    if (next === undefined) return;
    const { clock } = this.#ctx;
    const wait = Math.max(0, next.endsAt - clock.now());
    this.#leaseTimer = clock.after(wait, () => this.#expire(), { idle: true });
  }

  #expire(): void {
    const next = this.#replica.leases.next();
    if (next === undefined || next.endsAt > this.#ctx.clock.now()) {
      this.#armLeases();
      return;
    }
    const revoking = this.#ofLease({ revoke: next.id });
    this.#ctx.spawn('lessor', function* () { yield* revoking; });
  }

  #snapshot(): void {
    const state = this.#replica.snapshot();
    if (state === undefined) return;
    this.#ctx.spawn('snapshot', () => this.#log.compact(state));
  }
}
