// Keeps what there is up to date while a journal is read: cards on the counter,
// machines, and who does not work.
import { objectName } from '../../../engine/index.ts';
import type { EntryOf, JournalEntry, v1 } from '../../../engine/index.ts';
import { cardOf, CONFIG_MAPS, SLICES, staysOnCounter } from './cards.ts';
import { Cloud } from './cloud.ts';
import { Faults } from './faults.ts';
import type { Put, Thing } from './figure.ts';
import { Machines } from './machines.ts';
import type { Ahead } from './machines.ts';
import { Plane } from './plane.ts';

export interface GroundOptions {
  readonly ahead: Ahead;
  /** Beginnings of names: the counter has a card for each such object, so
   *  'pod/web' stands for pod/web-x2x, too. By default it has one for each
   *  object that the cluster does not make for itself. */
  readonly objects?: readonly string[];
}

const OWN = /^(service|endpointslice)\/kubernetes\b|\/kube-|^\w+\/kube-/;

export class Ground {
  readonly #put: Put;
  readonly #objects: readonly string[] | undefined;
  readonly #last = new Map<string, string>();
  readonly machines: Machines;
  readonly #faults: Faults;
  readonly #plane: Plane;
  readonly #cloud: Cloud;
  /** Components that do not work: 'kube-scheduler', 'kubelet/node-1'. */
  readonly away = new Set<string>();

  constructor(put: Put, { ahead, objects }: GroundOptions) {
    this.#put = put;
    this.#objects = objects;
    const changed: Put = (name, thing) => this.#changed(name, thing);
    this.machines = new Machines(changed, ahead);
    this.#faults = new Faults(changed, this.machines);
    this.#plane = new Plane(changed);
    this.#cloud = new Cloud(changed, this.machines);
  }

  /** `isTold`: whether the entry is a step of its own. Gives the name of a card
   *  that lies there for this step alone. */
  read(entry: JournalEntry, isTold: boolean): string | undefined {
    // Machines show the cluster's own DNS Pods only where objects are chosen.
    const isOwn = this.#objects === undefined && entry.kind === 'saw'
      && entry.key.startsWith('kube-system/coredns-');
    if (!isOwn) this.machines.read(entry);
    if (entry.kind === 'fault') this.#faults.read(entry);
    this.#plane.read(entry);
    this.#cloud.read(entry);
    return entry.kind === 'stored' ? this.#stored(entry, isTold) : undefined;
  }

  /** Tells of a thing, unless it is as it was. */
  #changed(name: string, thing: Thing | null): void {
    this.#notice(name, thing);
    const text = JSON.stringify(thing);
    if (this.#last.get(name) === text) return;
    if (thing === null) this.#last.delete(name);
    else this.#last.set(name, text);
    this.#put(name, thing);
  }

  #notice(name: string, thing: Thing | null): void {
    const [kind, ...rest] = name.split('/');
    const who = rest.join('/');
    const isAway = kind === 'absent' ? thing !== null
      : thing?.kind === 'room' && (thing.kubelet !== 'works'
        || thing.isCutOff === true);
    if (kind !== 'absent' && kind !== 'room') return;
    const component = kind === 'room' ? `kubelet/${who}` : who;
    if (isAway) this.away.add(component);
    else this.away.delete(component);
  }

  /** Tells whether the last fault has found its target paused. */
  get wasFrozen(): boolean {
    return this.#faults.wasFrozen;
  }

  /** Tells whether a write is about a Service that the provider serves, or has
   *  served: its card is on the counter then. */
  #hasBalancer({ resource, key, after }: EntryOf<'stored'>): boolean {
    if (resource !== 'services' || !this.#cloud.provider) return false;
    return (after as v1.Service | undefined)?.spec.type === 'LoadBalancer'
      || this.#last.has(objectName(resource, key));
  }

  #stored(entry: EntryOf<'stored'>, isTold: boolean): string | undefined {
    const { resource, key, after } = entry;
    const name = objectName(resource, key);
    const objects = this.#objects;
    const isChosen = objects?.some((wish) => name.startsWith(wish)) === true;
    const stays = staysOnCounter(resource) || this.#hasBalancer(entry)
      || (resource === CONFIG_MAPS && isChosen);
    if (!stays) {
      if (!isTold || after === undefined) return undefined;
      this.#put(name, cardOf(resource, after));
      return name;
    }
    const isShown = objects === undefined ? !OWN.test(name)
      : isTold || resource === 'nodes' || isChosen;
    if (!isShown) return undefined;
    const isGone = after === undefined || (resource === SLICES
      && after.metadata.deletionTimestamp !== undefined);
    this.#changed(name, isGone ? null : cardOf(resource, after));
    return undefined;
  }
}
