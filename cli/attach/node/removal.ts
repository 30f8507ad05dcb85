// Takes a virtual node back: its Lease, the node, and the Pods that were bound
// to it, which nobody runs any more.

import { fieldsOf, textOf } from '../../../engine/entry/client.ts';
import type { ApiRequest, Outcome } from '../../../engine/entry/client.ts';
import type { Patience } from '../connection.ts';
import type { LeaseName } from '../rights.ts';
import type { Wire } from '../wall-host.ts';
import { isVirtual } from './node-object.ts';

/** So long a person waits at the end. */
const TIME_MS = 10_000;

const CORE = { group: '', version: 'v1' };
const NODES = { ...CORE, resource: 'nodes' };
const PODS = { ...CORE, resource: 'pods' };
const LEASES = {
  group: 'coordination.k8s.io', version: 'v1', resource: 'leases',
  namespace: 'kube-node-lease',
};

export class Removal {
  readonly #wire: Pick<Wire, 'call'>;
  readonly #name: string;
  readonly #patience: Patience;

  constructor(wire: Pick<Wire, 'call'>, name: string) {
    this.#wire = wire;
    this.#name = name;
    const signal = AbortSignal.timeout(TIME_MS);
    this.#patience = { timeoutMs: TIME_MS, signal };
  }

  /** Whether nothing of it is left. */
  async run(): Promise<boolean> {
    const name = this.#name;
    const node = await this.#ask({ ...NODES, verb: 'get', name });
    if (node.ok && !isVirtual(node.value)) return true;
    if (!node.ok && !isMissing(node)) return false;
    const isGone = await this.#remove({ ...LEASES, name })
      && await this.#remove({ ...NODES, name });
    // A scheduler that has not heard of it may still bind a Pod.
    return isGone && await this.#removePods() && await this.#removePods();
  }

  /** The Lease of its place, once it was given back. Whoever has it now keeps
   *  it: then it is of another version. */
  async forget({ namespace, name }: LeaseName): Promise<void> {
    const place = { ...LEASES, namespace, name };
    const found = await this.#ask({ ...place, verb: 'get' });
    if (!found.ok) return;
    const { spec, metadata } = fieldsOf(found.value);
    if (textOf(fieldsOf(spec)['holderIdentity']) !== '') return;
    const { uid, resourceVersion } = fieldsOf(metadata);
    await this.#delete(place, uid, {
      preconditions: { resourceVersion: String(resourceVersion) },
    });
  }

  async #removePods(): Promise<boolean> {
    const fieldSelector = `spec.nodeName=${this.#name}`;
    const list = await this.#ask({
      ...PODS, verb: 'list', options: { fieldSelector },
    });
    if (!list.ok) return false;
    const pods = fieldsOf(list.value)['items'] as readonly unknown[];
    const removed = await Promise.all(pods.map((pod) => {
      const { name, namespace, uid } = fieldsOf(fieldsOf(pod)['metadata']);
      return this.#delete({
        ...PODS, name: String(name), namespace: String(namespace),
      }, uid, { gracePeriodSeconds: 0 });
    }));
    return removed.every((isGone) => isGone);
  }

  /** If it is there at all. */
  async #remove(place: Omit<ApiRequest, 'verb'>): Promise<boolean> {
    const found = await this.#ask({ ...place, verb: 'get' });
    if (!found.ok) return isMissing(found);
    const { uid } = fieldsOf(fieldsOf(found.value)['metadata']);
    return await this.#delete(place, uid);
  }

  async #delete(
    place: Omit<ApiRequest, 'verb'>,
    uid: unknown,
    options: ApiRequest['options'] = {},
  ): Promise<boolean> {
    const preconditions = { ...options.preconditions, uid: String(uid) };
    const outcome = await this.#ask({
      ...place, verb: 'delete', options: { ...options, preconditions },
    });
    return outcome.ok || isMissing(outcome);
  }

  #ask(api: ApiRequest): Promise<Outcome> {
    return this.#wire.call({ api }, this.#patience);
  }
}

function isMissing(outcome: Outcome): boolean {
  return !outcome.ok && fieldsOf(outcome.error)['code'] === 404;
}
