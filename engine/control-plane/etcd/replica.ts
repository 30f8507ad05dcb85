// One member's copy of etcd's data: the key-value store, its leases and its
// watchers. Proposals are applied to it in order, once they are durable.
// Upstream: etcd server/etcdserver/apply. In this simulator, each object is
// also stamped with the revision that wrote it (see storage.ts).

import { copyOf } from '../../kernel/copy.ts';
import type { Mutable } from '../../kernel/copy.ts';
import type {
  ComponentContext, Recording, ServerStream,
} from '../../machinery/contract/component.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import type { StoredEntry } from '../../machinery/contract/journal.ts';
import type {
  LeaseId, Origin, RangeRequest, StorageAnswer, StoreStatus, TxnRequest,
  WatchRequest,
} from '../apiserver/store/storage.ts';
import { LeaseTable } from './lease.ts';
import type { LeaseSnapshot } from './lease.ts';
import { isSnapshotStore, StoreError } from './mvcc.ts';
import type {
  Change, EtcdKey, MvccStore, Op, RangeResult, Revision, StoreSnapshot,
  TxnResult,
} from './mvcc.ts';
import { changesIn, WatcherGroup } from './watch.ts';

/** An operation that modifies a replica. */
export type Proposal =
  | { readonly txn: TxnRequest }
  | { readonly compact: Revision }
  | { readonly grant: LeaseId; readonly ttlSeconds: number }
  | { readonly revoke: LeaseId };

export interface ReplicaSnapshot {
  readonly store: StoreSnapshot;
  readonly leases: readonly LeaseSnapshot[];
}

export type MakeStore = (snapshot?: StoreSnapshot) => MvccStore;

export class Replica {
  readonly leases = new LeaseTable();
  /** True while replaying changes that were already published before a
   *  restart. */
  isQuiet = false;
  readonly #ctx: ComponentContext & Recording;
  readonly #store: MvccStore;
  readonly #watchers = new WatcherGroup();
  #compactedRevision: Revision;
  /** The last revision that was sent to watchers and recorded in the
   *  simulation's event log. */
  #published: Revision;

  constructor(
    ctx: ComponentContext & Recording,
    makeStore: MakeStore,
    snapshot: ReplicaSnapshot | undefined,
  ) {
    this.#ctx = ctx;
    this.#store = makeStore(snapshot?.store);
    this.#compactedRevision = snapshot?.store.compactedRevision ?? 0;
    this.#published = this.#store.revision;
    this.leases.restore(snapshot?.leases ?? [], ctx.clock.now());
  }

  get status(): StoreStatus {
    const { revision } = this.#store;
    return { revision, compactedRevision: this.#compactedRevision };
  }

  range({ from, to, at, ...options }: RangeRequest): RangeResult {
    return this.#store.range(from, to, at, options);
  }

  watch({ from, to, revision }: WatchRequest, stream: ServerStream): void {
    const known = this.#store.revision;
    stream.push(revision > known
      ? [] : changesIn({ from, to }, this.#store.changesSince(revision)));
    // Skip revisions older than the one requested. The client may have switched
    // over from a member that is ahead of this one.
    const deliver = (batch: readonly Change[]): void => {
      if (batch[0]!.revision >= revision) stream.push(batch);
    };
    const watcher = { from, to, deliver };
    this.#watchers.add(watcher);
    stream.onClosed(() => this.#watchers.remove(watcher));
  }

  forgetWatchers(): void {
    this.#watchers.clear();
  }

  /** Applies a proposal. If the store rejects it, the rejection is returned
   *  instead of thrown. Every member computes the same result. */
  apply(proposal: Proposal): StorageAnswer {
    try {
      if ('txn' in proposal) return { ok: this.#txn(proposal.txn) };
      if ('grant' in proposal) {
        const { grant, ttlSeconds } = proposal;
        this.leases.grant(grant, ttlSeconds, this.#ctx.clock.now());
        return { ok: grant };
      }
      if ('revoke' in proposal) this.#revoke(proposal.revoke);
      else {
        this.#store.compact(proposal.compact);
        this.#compactedRevision = proposal.compact;
      }
      return { ok: null };
    } catch (error) {
      return refusal(error);
    }
  }

  /** Returns a snapshot, or undefined if the store does not support
   *  snapshots. */
  snapshot(): ReplicaSnapshot | undefined {
    const store = this.#store;
    return isSnapshotStore(store)
      ? { store: store.snapshot(), leases: this.leases.snapshot() } : undefined;
  }

  #txn({ compares, then, otherwise, origin }: TxnRequest): TxnResult {
    for (const op of then) this.#requireLease(op);
    for (const op of otherwise) this.#requireLease(op);
    const revision = this.#store.revision + 1;
    const result = this.#store.txn(
      compares, stamped(then, revision), stamped(otherwise, revision),
    );
    const { succeeded, results } = result;
    for (let i = 0; i < results.length; i += 1) {
      const each = results[i]!;
      if (each.op === 'put') {
        const { lease } = (succeeded ? then : otherwise)[i] as PutOp;
        this.leases.attach(each.written.key, lease, origin);
      } else if (each.op === 'delete') {
        for (const { key } of each.removed) this.leases.detach(key);
      }
    }
    this.#publish(result.revision, origin);
    return result;
  }

  #requireLease(op: Op): void {
    if (op.op !== 'put' || op.lease === undefined) return;
    if (!this.leases.has(op.lease)) throw new StoreError('lease-not-found');
  }

  /** Revokes a lease and deletes its keys in one revision. Revoking it again
   *  does nothing. */
  #revoke(id: LeaseId): void {
    if (!this.leases.has(id)) return;
    const keys = this.leases.revoke(id);
    const ops = [...keys.keys()].map((key) => ({ op: 'delete', key }) as const);
    this.#publish(this.#store.txn([], ops, []).revision, undefined, keys);
  }

  /** Sends a revision's changes to the watchers and records them in the
   *  simulation's event log. */
  #publish(
    revision: Revision,
    origin: Origin | undefined,
    origins?: ReadonlyMap<EtcdKey, Origin | undefined>,
  ): void {
    if (revision === this.#published) return;
    this.#published = revision;
    if (this.isQuiet) return;
    const changes = this.#store.changesSince(revision);
    this.#watchers.notify(changes);
    for (const change of changes) {
      if (origin !== undefined) this.#record(change, origin);
      const expired = origins?.get(change.key);
      if (expired === undefined) continue;
      const { resource, key } = expired;
      const by = this.#ctx.name;
      this.#record(change, { by, verb: 'delete', resource, key });
    }
  }

  #record({ now, before, revision: rv }: Change, origin: Origin): void {
    const { by, verb, subresource, resource, key } = origin;
    const entry: Mutable<StoredEntry> = subresource === undefined
      ? { kind: 'stored', by, verb, resource, key, rv }
      : { kind: 'stored', by, verb, subresource, resource, key, rv };
    if (before !== undefined) entry.before = before.value as ApiObject;
    if (now !== undefined) entry.after = now.value as ApiObject;
    this.#ctx.record(entry);
  }
}

/** Converts a StoreError to an error response, and rethrows any other error. */
export function refusal(error: unknown): StorageAnswer {
  if (!(error instanceof StoreError)) throw error;
  const { reason: refused, compactedRevision } = error;
  return compactedRevision === undefined
    ? { refused } : { refused, compactedRevision };
}

type PutOp = Extract<Op, { readonly op: 'put' }>;

/** Sets metadata.resourceVersion on each stored object to the revision of the
 *  write. */
function stamped(ops: readonly Op[], revision: Revision): readonly Op[] {
  let result: Op[] | undefined;
  for (let i = 0; i < ops.length; i += 1) {
    const op = ops[i]!;
    if (op.op !== 'put') continue;
    const object = op.value as Partial<ApiObject>;
    if (object.metadata === undefined) continue;
    const metadata = copyOf(object.metadata);
    metadata.resourceVersion = String(revision);
    const value = copyOf(object);
    value.metadata = Object.freeze(metadata);
    result ??= [...ops];
    result[i] = { ...op, value: Object.freeze(value) };
  }
  return result ?? ops;
}
