// The wire of whoever seeks or holds a Lease. It waits for each answer, even
// when nobody else does any more: the server may grant what was asked for.

import { fieldsOf } from '../../engine/entry/client.ts';
import type { ApiRequest, Lease, Outcome } from '../../engine/entry/client.ts';
import type { Patience } from './connection.ts';
import type { Wire } from './wall-host.ts';

/** What a Lease belongs to: it goes when that goes. */
export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
}

const TIMEOUT_MS = 5_000;

export class LeaseWire implements Wire {
  readonly #inner: Wire;
  /** Undefined leaves the Lease's owners as they are. */
  #owners: readonly Owner[] | undefined;
  /** As the server last told it. */
  #latest: Lease | undefined;
  #underWay: Promise<unknown> = Promise.resolve();
  readonly #end = new AbortController();

  constructor(inner: Wire) {
    this.#inner = inner;
  }

  async call(message: unknown, { timeoutMs }: Patience): Promise<Outcome> {
    const { api } = message as { readonly api: ApiRequest };
    const { signal } = this.#end;
    const answer = this.#inner.call(
      { api: this.#owned(api) }, { timeoutMs, signal });
    this.#underWay = answer;
    const outcome = await answer;
    if (outcome.ok) this.#latest = outcome.value as Lease;
    return outcome;
  }

  /** Nobody follows a Lease. */
  watch: Wire['watch'] = (...asked) => this.#inner.watch(...asked);

  /** Each write says so from now on; one is sent at once if the Lease would
   *  otherwise go too soon. */
  async belongTo(owner: Owner | undefined): Promise<void> {
    const had = this.#owners ?? [];
    this.#owners = owner === undefined ? [] : [owner];
    if (owner !== undefined || had.length === 0) return;
    await this.#underWay;
    if (this.#latest !== undefined) await this.#update(this.#latest);
  }

  /** Gives it back if it was granted to somebody who has gone. */
  async release(identity: string): Promise<void> {
    await this.#underWay;
    const lease = this.#latest;
    if (lease?.spec.holderIdentity !== identity) return;
    const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1 };
    await this.#update({ ...lease, spec });
  }

  /** At once: nothing is waited for. */
  end(): void {
    this.#end.abort();
  }

  #update(lease: Lease): Promise<Outcome> {
    const { name, namespace } = lease.metadata;
    return this.call({
      api: {
        verb: 'update', group: 'coordination.k8s.io', version: 'v1',
        resource: 'leases', name, namespace, body: lease,
      },
    }, { timeoutMs: TIMEOUT_MS });
  }

  #owned(request: ApiRequest): ApiRequest {
    const isWrite = request.verb === 'create' || request.verb === 'update';
    if (!isWrite || this.#owners === undefined) return request;
    const { metadata, ...rest } = fieldsOf(request.body);
    const owned = { ...fieldsOf(metadata), ownerReferences: this.#owners };
    return { ...request, body: { ...rest, metadata: owned } };
  }
}
