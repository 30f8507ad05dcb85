// Removes a virtual node from the cluster. Deletes the Node, its Lease, and the
// Pods bound to it, since no kubelet runs those Pods anymore.

import { fieldsOf, textOf } from '../../../engine/entry/api-client.ts';
import type { ApiRequest, Outcome } from '../../../engine/entry/api-client.ts';
import type { Patience } from '../connection.ts';
import type { LeaseName } from '../rights.ts';
import type { Wire } from '../wall-host.ts';
import { isVirtual } from './node-object.ts';

/** The time limit for the whole cleanup, since the user is waiting to exit. */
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

  /** Runs the cleanup, and returns whether everything was removed. */
  async run(): Promise<boolean> {
    const name = this.#name;
    const node = await this.#ask({ ...NODES, verb: 'get', name });
    if (node.ok && !isVirtual(node.value)) return true;
    if (!node.ok && !isMissing(node)) return false;
    const isGone = await this.#remove({ ...LEASES, name })
      && await this.#remove({ ...NODES, name });
    // Delete Pods twice: a scheduler with a stale cache may still bind one.
    return isGone && await this.#removePods() && await this.#removePods();
  }

  /** Deletes the leader election Lease, which must have been released already.
   *  The resourceVersion precondition prevents the delete if another process
   *  has acquired the Lease since. */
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

  /** Deletes an object if it exists, and returns whether it is gone. */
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
