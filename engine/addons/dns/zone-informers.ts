// The cluster's DNS zone, backed by informers for Services, EndpointSlices and
// namespaces.
// Upstream: plugin/kubernetes/controller.go of CoreDNS.

import type { Process } from '../../kernel/process.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { serviceOf } from '../../machinery/api/endpoint-slice.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key, Millis } from '../../machinery/api/meta.ts';
import { endpointslices, namespaces, services }
  from '../../machinery/api/resource.ts';
import { parseTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Index } from '../../machinery/cache/cache.ts';
import type { Clock, ComponentContext }
  from '../../machinery/contract/component.ts';
import type { Reply } from '../../machinery/dns/message.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import { labelsOf } from './answer.ts';
import type { Zone } from './answer.ts';

type Slice = discoveryv1.EndpointSlice;

/** The longest time that kube-proxy needs to apply a change, given upstream's
 *  sync periods. It adds up the sync in progress, the pause after that sync,
 *  and one more sync. */
export const RULES_MS: Millis = 1_100;

export class WatchedZone implements Zone {
  serial = 0;
  readonly #clock: Clock;
  readonly #services: Informer<v1.Service>;
  readonly #slices: Informer<Slice>;
  readonly #slicesOf: Index<Slice>;
  readonly #namespaces: Informer<v1.Namespace>;
  /** When each Service, or one of its EndpointSlices, was last seen to
   *  change. */
  readonly #changedAt = new Map<Key, Millis>();

  constructor(ctx: ComponentContext) {
    this.#clock = ctx.clock;
    this.#services = ctx.informer(services);
    this.#slices = ctx.informer(endpointslices);
    this.#slicesOf = this.#slices.indexBy(serviceOf);
    this.#namespaces = ctx.informer(namespaces);
    const service = (each: v1.Service): void => this.#note(keyOf(each));
    const slice = (each: Slice): void => this.#note(serviceOf(each));
    this.#services.onAdd(service);
    this.#services.onUpdate(service);
    this.#services.onDelete(service);
    this.#slices.onAdd(slice);
    this.#slices.onUpdate(slice);
    this.#slices.onDelete(slice);
  }

  get hasSynced(): boolean {
    return this.#services.hasSynced && this.#slices.hasSynced
      && this.#namespaces.hasSynced;
  }

  *synced(): Process {
    yield* this.#services.synced;
    yield* this.#slices.synced;
    yield* this.#namespaces.synced;
  }

  service(key: Key): v1.Service | undefined {
    return this.#services.get(key);
  }

  services(): readonly v1.Service[] {
    return this.#services.list();
  }

  slices(service?: Key): readonly Slice[] {
    return service === undefined
      ? this.#slices.list() : this.#slicesOf.list(service);
  }

  hasNamespace(name: string): boolean {
    return this.#namespaces.get(name) !== undefined;
  }

  /** Returns how long kube-proxy may still need to apply the latest changes to
   *  the Services named in these replies. Per-endpoint names are ignored. */
  settlesInMs(replies: readonly Reply[]): Millis {
    const now = this.#clock.now();
    return Math.max(0, ...replies.flatMap(({ answers }) => answers)
      .map(({ name }) => {
        const [, namespace, own, endpoint] = labelsOf(name);
        const at = this.#changedAt.get(`${namespace}/${own}`);
        return at === undefined || endpoint !== undefined
          ? 0 : at + RULES_MS - now;
      }));
  }

  #note(service: Key | undefined): void {
    if (service === undefined) return;
    this.serial = Math.floor(parseTime(this.#clock.date()) / 1_000) >>> 0;
    if (this.service(service) === undefined) this.#changedAt.delete(service);
    else this.#changedAt.set(service, this.#clock.now());
  }
}
