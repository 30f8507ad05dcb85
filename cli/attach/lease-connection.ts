// The API connection for acquiring and renewing a Lease. It waits for each
// response even if the caller has canceled the request, because the server may
// still grant the Lease.

import { fieldsOf } from '../../engine/entry/api-client.ts';
import type { ApiRequest, Lease, Outcome }
  from '../../engine/entry/api-client.ts';
import type { Patience } from './connection.ts';
import type { Wire } from './wall-host.ts';

/** An owner reference: the Lease is garbage collected with its owner. */
export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
}

const TIMEOUT_MS = 5_000;

export class LeaseWire implements Wire {
  readonly #inner: Wire;
  /** The owner references to write. Undefined keeps the existing ones. */
  #owners: readonly Owner[] | undefined;
  /** The Lease as the server last returned it. */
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

  /** Passes watches through unchanged, since Leases are never watched. */
  watch: Wire['watch'] = (...asked) => this.#inner.watch(...asked);

  /** Sets the Lease's owner reference for all future writes. If the owner is
   *  being removed, the Lease is updated at once, so that it is not garbage
   *  collected too early. */
  async belongTo(owner: Owner | undefined): Promise<void> {
    const had = this.#owners ?? [];
    this.#owners = owner === undefined ? [] : [owner];
    if (owner !== undefined || had.length === 0) return;
    await this.#underWay;
    if (this.#latest !== undefined) await this.#update(this.#latest);
  }

  /** Releases the Lease if the stopped process `identity` still holds it. */
  async release(identity: string): Promise<void> {
    await this.#underWay;
    const lease = this.#latest;
    if (lease?.spec.holderIdentity !== identity) return;
    const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1 };
    await this.#update({ ...lease, spec });
  }

  /** Aborts pending requests without waiting for their responses. */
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
