// The API connection of a learner's kubelet that is attached to a real cluster.
// It rewrites some of the kubelet's requests, because the kubelet's node is
// only simulated.

import { fieldsOf } from '../../../engine/entry/api-client.ts';
import type { ApiRequest, Outcome } from '../../../engine/entry/api-client.ts';
import type { WatchListener } from '../api-wire.ts';
import { readAsked } from '../asked.ts';
import type { Patience } from '../connection.ts';
import type { HostClock } from '../wall-clock.ts';
import type { Wire } from '../wall-host.ts';
import { RetryWatch } from './retry-watch.ts';
import { saysNothing, virtualNode, withoutAddresses } from './node-object.ts';
import type { NodeTracker } from './node-tracker.ts';

export interface NodeWireOptions {
  readonly inner: Wire;
  readonly clock: HostClock;
  readonly isDry: boolean;
  readonly sight: NodeTracker;
}

export class NodeWire implements Wire {
  readonly #options: NodeWireOptions;
  readonly #inner: Wire;
  /** In a dry run, the objects that would have been stored, by resource. */
  readonly #drafts: Map<string, unknown> | undefined;

  constructor(options: NodeWireOptions) {
    this.#options = options;
    this.#inner = options.inner;
    this.#drafts = options.isDry ? new Map() : undefined;
  }

  async call(message: unknown, patience: Patience): Promise<Outcome> {
    const asked = readAsked(message);
    if (asked === undefined || asked.isHttp) {
      return await this.#inner.call(message, patience);
    }
    const { request } = asked;
    const own = certificateIn(request) ?? this.#drafted(request);
    if (own !== undefined) return { ok: true, value: own };
    const api = { ...request, ...bodyOf(request) };
    // Skip a Pod status patch that is empty now that its simulated IP addresses
    // are removed. The kubelet ignores the response anyway.
    if (isPodStatus(api) && saysNothing(api.body)) {
      return { ok: true, value: api.body };
    }
    const outcome = await this.#inner.call({ api }, patience);
    if (!outcome.ok) return outcome;
    if (request.verb === 'create') {
      this.#drafts?.set(request.resource, outcome.value);
    }
    if (!this.#options.isDry) {
      this.#options.sight.answered(request, outcome.value);
    }
    return outcome;
  }

  async watch(
    message: unknown,
    patience: Patience,
    listener: WatchListener,
  ): Promise<unknown> {
    const asked = readAsked(message);
    if (asked === undefined || asked.isHttp) {
      return await this.#inner.watch(message, patience, listener);
    }
    const { request } = asked;
    if (request.resource !== 'configmaps' || !isOfCertificate(request)) {
      const { clock, sight } = this.#options;
      const watch = new RetryWatch(request, {
        opened: listener.opened,
        deliver(items) {
          sight.heard(request, items);
          return listener.deliver(items);
        },
      });
      return await watch.run(this.#inner, patience, clock);
    }
    await listener.opened({ ok: true, value: {} });
    const { signal } = patience;
    // This watch is for kube-root-ca.crt, which is served from a stub that
    // never changes. Send no events, and wait until the watch is closed.
    return await new Promise((over) => {
      signal?.addEventListener('abort', () => over(undefined), { once: true });
    });
  }

  /** In a dry run, serves the kubelet's Node and Lease from memory. */
  #drafted({ verb, resource, body }: ApiRequest): unknown {
    const draft = this.#drafts?.get(resource);
    if (draft === undefined || resource === 'events') return undefined;
    if (verb === 'get') return draft;
    if (verb !== 'update' && verb !== 'patch') return undefined;
    const { status } = fieldsOf(draft);
    const change = fieldsOf(fieldsOf(body)['status']);
    const changed = verb === 'update' ? body
      : { ...fieldsOf(draft), status: { ...fieldsOf(status), ...change } };
    this.#drafts!.set(resource, changed);
    return changed;
  }
}

function bodyOf(request: ApiRequest): Pick<ApiRequest, 'body'> {
  const { verb, resource, body } = request;
  if (verb === 'create' && resource === 'nodes') {
    return { body: virtualNode(body) };
  }
  return isPodStatus(request) ? { body: withoutAddresses(body) } : {};
}

function isPodStatus({ verb, resource, subresource }: ApiRequest): boolean {
  return verb === 'patch' && resource === 'pods' && subresource === 'status';
}

/** The ConfigMap with the cluster's CA certificate, which every Pod mounts.
 *  Simulated programs do not use it, so the kubelet gets a stub and needs no
 *  permission to read the real one. */
const CERTIFICATE = 'kube-root-ca.crt';

function isOfCertificate({ name, options = {} }: ApiRequest): boolean {
  return name === CERTIFICATE
    || options.fieldSelector === `metadata.name=${CERTIFICATE}`;
}

function certificateIn(request: ApiRequest): object | undefined {
  const { verb, resource, namespace } = request;
  if (verb !== 'get' || resource !== 'configmaps') return undefined;
  return isOfCertificate(request) ? {
    kind: 'ConfigMap', apiVersion: 'v1', data: { 'ca.crt': '' },
    metadata: {
      name: CERTIFICATE, namespace, uid: CERTIFICATE, resourceVersion: '1',
    },
  } : undefined;
}
