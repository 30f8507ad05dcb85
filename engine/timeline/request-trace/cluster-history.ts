// The cluster history needed to explain a request's path: which object had each
// IP address, what the EndpointSlices contained, and which faults were active.

import type { Micros } from '../../kernel/time.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { serviceOf } from '../../machinery/api/endpoint-slice.ts';
import type { Key } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { EntryOf, JournalEntry }
  from '../../machinery/contract/journal.ts';
import { standingAfter } from '../fault-effects.ts';

/** A value and the time at which it took effect. */
export interface Timestamped<T> {
  readonly at: Micros;
  readonly value: T;
}

/** The cluster's history and a point in time, from which a request trace looks
 *  up the state that its request met. */
export interface Snapshot {
  readonly past: ClusterHistory;
  readonly at: Micros;
  /** The Service that the request targets, if the client or a rule identifies
   *  one. */
  readonly service?: Key;
}

/** A history of values for each name. Values must be added in chronological
 *  order. */
class Histories<T> {
  readonly #byName = new Map<string, Timestamped<T>[]>();

  note(name: string, at: Micros, value: T): void {
    if (!this.#byName.has(name)) this.#byName.set(name, []);
    this.#byName.get(name)!.push({ at, value });
  }

  /** Returns a name's values up to the given time, oldest first. */
  until(name: string, at: Micros): readonly Timestamped<T>[] {
    return this.#byName.get(name)?.filter((each) => each.at <= at) ?? [];
  }

  at(name: string, at: Micros): Timestamped<T> | undefined {
    return this.#byName.get(name)?.findLast((each) => each.at <= at);
  }

  /** Returns the value of every name at the given time. */
  allAt(at: Micros): readonly T[] {
    return [...this.#byName.keys()].flatMap((name) => this.at(name, at) ?? [])
      .map(({ value }) => value);
  }
}

/** A Service's endpoints across all of its EndpointSlices, by IP address. */
export type Endpoints = ReadonlyMap<string, discoveryv1.Endpoint>;

export class ClusterHistory {
  /** The Pod that most recently had each IP, even if it has since
   *  terminated. */
  readonly podsByIP = new Histories<v1.Pod>();
  /** The IP addresses used by each Pod name. StatefulSet Pods reuse their
   *  names. */
  readonly podAddresses = new Histories<string>();
  readonly nodesByIP = new Histories<string>();
  /** The IP address of each node, which never changes. */
  readonly nodeAddresses = new Map<string, string>();
  readonly namespaces = new Histories<v1.Namespace | undefined>();
  readonly servicesByIP = new Histories<v1.Service>();
  readonly services = new Histories<v1.Service | undefined>();
  readonly endpoints = new Histories<Endpoints>();
  /** The most recent container start, signal or exit in each Pod. */
  readonly processes = new Histories<EntryOf<'process'>>();
  /** The fault that took each component or machine down, or undefined once it
   *  is back up. */
  readonly outages = new Histories<EntryOf<'fault'> | undefined>();
  /** The active network partitions, each as its lists of names on either side.
   *  There is only one history, whose key is ''. */
  readonly partitions = new Histories<readonly (readonly string[][])[]>();
  /** The most recent change to each node's proxy rules. */
  readonly rules = new Histories<EntryOf<'rules'>>();
  /** Whether the cloud network has a route to each node's Pods. Nodes outside a
   *  cloud have no entry. */
  readonly routes = new Histories<boolean>();
  readonly #slices = new Map<Key, Map<Key, discoveryv1.EndpointSlice>>();

  /** Processes the next entry of the simulation's event log. Entries must be
   *  passed in order. */
  read(entry: JournalEntry): void {
    const { at } = entry;
    if (entry.kind === 'stored') this.#stored(entry);
    else if (entry.kind === 'fault') this.#fault(entry);
    else if (entry.kind === 'cloud') this.#cloud(entry);
    else if (entry.kind === 'rules') this.rules.note(entry.node, at, entry);
    else if (entry.kind === 'process') {
      this.processes.note(entry.pod, at, entry);
    }
  }

  #stored(entry: EntryOf<'stored'>): void {
    const { resource, key, at, before, after } = entry;
    if (resource === 'pods') {
      const ip = (after as v1.Pod | undefined)?.status?.podIP;
      if (ip !== undefined) {
        this.podsByIP.note(ip, at, after as v1.Pod);
        this.podAddresses.note(key, at, ip);
      }
    } else if (resource === 'nodes') {
      const { addresses = [] } = (after as v1.Node | undefined)?.status ?? {};
      if (addresses[0]) this.nodeAddresses.set(key, addresses[0].address);
      for (const { address } of addresses) {
        if (!this.nodesByIP.at(address, at)) {
          this.nodesByIP.note(address, at, key);
        }
      }
    } else if (resource === 'namespaces') {
      this.namespaces.note(key, at, after as v1.Namespace | undefined);
    } else if (resource === 'services') {
      const service = after as v1.Service | undefined;
      this.services.note(key, at, service);
      const ip = service?.spec.clusterIP;
      if (ip !== undefined) this.servicesByIP.note(ip, at, service!);
    } else if (resource.startsWith('endpointslices.')) {
      this.#slice(entry, serviceOf((after ?? before) as
        discoveryv1.EndpointSlice) ?? '');
    }
  }

  #slice({ key, at, after }: EntryOf<'stored'>, service: Key): void {
    if (!this.#slices.has(service)) this.#slices.set(service, new Map());
    const slices = this.#slices.get(service)!;
    if (after === undefined) slices.delete(key);
    else slices.set(key, after as discoveryv1.EndpointSlice);
    this.endpoints.note(service, at, new Map([...slices.values()]
      .flatMap(({ endpoints }) => endpoints ?? [])
      .map((endpoint) => [endpoint.addresses[0] ?? '', endpoint])));
  }

  #cloud({ op, target, result, at }: EntryOf<'cloud'>): void {
    const isOfRoute = op === 'createRoute' || op === 'deleteRoute';
    if (isOfRoute && result === 'ok') {
      this.routes.note(target, at, op === 'createRoute');
    } else if (op === 'instanceMetadata' && !this.routes.at(target, at)) {
      this.routes.note(target, at, false);
    }
  }

  #fault(entry: EntryOf<'fault'>): void {
    const { what, target, at, hits = [] } = entry;
    if (what === 'heal') this.partitions.note('', at, []);
    if (what === 'partition') {
      const sides = target.split(' | ').map((side) => side.split(', '));
      const standing = this.partitions.at('', at)?.value ?? [];
      this.partitions.note('', at, [...standing, sides]);
    }
    const standing = standingAfter(what);
    if (standing === undefined) return;
    for (const name of [target, ...hits]) {
      this.outages.note(name, at, standing === 'down' ? entry : undefined);
    }
  }
}
