// Puts a cluster together: machines, components in their slots, the wires
// between them, and the journal over all.

import { isChosen } from '../control-plane/controller-manager/index.ts';
import { assert } from '../kernel/assert.ts';
import { deepFreeze } from '../kernel/freeze.ts';
import { Kernel } from '../kernel/kernel.ts';
import { localRealm, textRealm } from '../kernel/local-realm.ts';
import type { Latency } from '../kernel/network.ts';
import type { RealmEnd } from '../kernel/protocol.ts';
import { Realm } from '../kernel/realm.ts';
import { createRandom } from '../kernel/random.ts';
import type { Step } from '../kernel/sequence.ts';
import { MICROS_PER_SECOND, microsOf } from '../kernel/time.ts';
import type { Micros } from '../kernel/time.ts';
import { defined } from '../machinery/api/defined.ts';
import { parseTime } from '../machinery/api/time.ts';
import { apiErrors } from '../machinery/client/realm-errors.ts';
import { StoredState } from '../machinery/contract/stored-state.ts';
import type { EntryBody, RecordedBody } from '../machinery/contract/journal.ts';
import { Frontend, FRONT } from '../world/traffic/index.ts';
import { addonManifests } from './addons.ts';
import {
  checkFlags, checkNames, checkNode, checkOptions,
} from './check-options.ts';
import { Cloud } from './cloud.ts';
import { contextFor } from './contexts.ts';
import { ControlPlaneRuns } from './control-plane-runs.ts';
import { ControlPlane } from './ha/control-plane.ts';
import { flagsFor } from './flags.ts';
import { LazyComponents } from './lazy-components.ts';
import { lazyComponentsOf } from './lazy-component-list.ts';
import { MemfsLoader } from './memfs-loader.ts';
import { MemoryDisk } from './memory-disk.ts';
import { createObserver } from './journal/observer.ts';
import type { Cluster, ClusterOptions, NodeSpec, SlotFill }
  from './options.ts';
import { RunningCluster } from './running-cluster.ts';
import { sightOf } from './load-balancer-view.ts';
import {
  CONTROLLER_MANAGER, controlPlaneParts, extraPart, lazyPart, nodeParts,
  withStoreSlot, worldParts,
} from './slots.ts';
import type { AnyComponent, ClusterDependencies, Part } from './slots.ts';
import { STORE_SLOT } from './custom-etcd-store.ts';
import { withShadow } from './shadow-etcd.ts';
import { purposeOf } from './untrusted.ts';

/** A warm boot takes so long; t = 0 is its end. */
export const BOOT_MICROS: Micros = 60 * MICROS_PER_SECOND;

/** Boots it and returns it at t = 0. */
export function buildCluster(
  options: ClusterOptions,
  dependencies: ClusterDependencies,
): Cluster {
  const builder = new Builder(options, dependencies);
  return builder.build();
}

export class Builder {
  readonly options: ClusterOptions;
  readonly kernel: Kernel<EntryBody>;
  readonly state = new StoredState();
  readonly disks = new Map<string, MemoryDisk>();
  readonly parts = new Map<string, Part>();
  readonly nodes = new Map<string, NodeSpec>();
  /** How often machines have been switched on, where more than once. */
  readonly boots = new Map<string, number>();
  readonly lazy: LazyComponents;
  readonly runs: ControlPlaneRuns;
  /** Present where the control plane has machines of its own. */
  readonly plane: ControlPlane | undefined;
  /** Present where the machines are rented from a provider. */
  readonly cloud: Cloud | undefined;
  readonly #seed: string;
  readonly #memory: MemfsLoader;
  readonly #verbs: MemfsLoader;
  /** False for a node that is attached to a real cluster, where the name
   *  kube-apiserver leads out of the simulation. */
  #hasOwnApiServer = false;
  readonly #dependencies: ClusterDependencies;

  /** Throws an Error with a sentence for options that cannot be meant. */
  constructor(asked: ClusterOptions, dependencies: ClusterDependencies) {
    checkOptions(asked);
    const { cloud } = asked;
    const options = cloud === undefined ? asked : Cloud.completed(asked);
    this.options = options;
    this.#dependencies = {
      ...dependencies, controlPlanePods: () => this.runs.list(),
    };
    const lazy = lazyComponentsOf(options).filter((each) =>
      each.flag === undefined
      || flagsFor(lazyPart(each), options.flags ?? {})[each.flag] === 'true');
    this.lazy = new LazyComponents(lazy, this.nodes);
    this.#seed = String(options.seed ?? 1);
    const { retention = 'all', limits = {} } = options;
    const kernel: Kernel<EntryBody> = new Kernel<EntryBody>({
      seed: this.#seed,
      epoch: microsOf(parseTime(options.epoch ?? '1970-01-01T00:00:00Z')),
      latency: latencyOf(options.latency ?? [1, 3]),
      purposeOf,
      retention: typeof retention === 'string'
        ? retention : { last: microsOf(retention.lastMs) },
      limits,
    }, createObserver({
      write: (actor, body) => this.#write(actor, deepFreeze(body)),
      writeAsIs: (actor, body) => this.#write(actor, body),
      admits: (actor, body) => this.plane?.admits(actor, body) ?? true,
    }));
    this.kernel = kernel;
    this.runs = new ControlPlaneRuns(kernel);
    this.#memory = new MemfsLoader(kernel);
    this.#verbs = new MemfsLoader(kernel, dependencies.loadVerbs);
    this.cloud = cloud && new Cloud(this, cloud);
    if (options.controlPlane === undefined) return;
    this.plane = new ControlPlane(
      this, this.#dependencies, options.controlPlane);
  }

  build(): Cluster {
    const { options } = this;
    const dependencies = this.#dependencies;
    const { boot = 'warm', nodes = 1 } = options;
    const usual = [
      ...this.#replicas(controlPlaneParts(options, dependencies)),
      ...this.plane?.managers ?? [], ...worldParts(options, dependencies),
      ...this.#replicas(this.cloud?.parts ?? []),
    ];
    const parts = this.options.slots?.[STORE_SLOT] === undefined
      ? usual : usual.map(withStoreSlot);
    const lazy = lazyComponentsOf(options).map((each) => lazyPart(each));
    checkNames(options, [
      ...parts, ...this.#replicas(lazy),
      ...nodeParts('NODE', options, dependencies),
    ]);
    for (const part of parts) this.add(part);
    this.#hasOwnApiServer = parts.every((part) =>
      part.slot !== 'kube-apiserver' || this.#fill(part) === 'reference');
    for (const slot of Object.keys(this.options.slots ?? {})) {
      if (slot.startsWith('controllers/')) this.add(extraPart(slot));
    }
    for (const node of nodeSpecs(nodes)) this.addNode(node);
    for (const node of this.plane?.nodes ?? []) this.addNode(node);
    // Components that a host brings start with the cluster, on nodes too.
    for (const [slot, fill] of Object.entries(this.options.slots ?? {})) {
      if (typeof fill !== 'string') this.wake(this.lazy.named(slot));
    }
    const cluster = new RunningCluster(this);
    if (boot === 'warm') this.kernel.now = -BOOT_MICROS;
    this.plane?.start();
    cluster.boot(addonManifests(options));
    return cluster;
  }

  /** A machine and what runs on it; nothing is started yet. Throws an Error
   *  with a sentence for one that cannot be meant. */
  addNode(node: NodeSpec): readonly Part[] {
    checkNode(node, this.nodes);
    this.nodes.set(node.name, node);
    this.cloud?.rent(node);
    const parts = nodeParts(
      node.name, this.options, this.#dependencies, this.#hasOwnApiServer);
    for (const part of parts) this.add(part);
    return [...parts, ...this.wake(this.lazy.ofNewNode(node.name))];
  }

  /** Adds those of the lazy parts that are new and filled, and gives them; none
   *  is started yet. */
  wake(parts: readonly Part[]): readonly Part[] {
    const fresh = this.#replicas(parts).filter((part) =>
      !this.parts.has(part.name) && this.isFilled(part));
    for (const part of fresh) this.add(part);
    return fresh;
  }

  /** Starts a part or thaws it. A controller runs only while its manager is at
   *  work, and the manager's own thaw is that of its controllers. */
  start(name: string): Step {
    const { within, isElected } = this.parts.get(name)!;
    const processes = this.plane?.processes;
    if (within !== undefined && !processes?.isAtWork(within)) return undefined;
    const isFrozen = this.kernel.instance(name).state === 'paused';
    if (isElected && isFrozen) processes?.startWithin(name, true);
    return this.kernel.start(name);
  }

  powerOn(machine: string): void {
    if (this.kernel.machine(machine).isUp) return;
    this.boots.set(machine, (this.boots.get(machine) ?? 1) + 1);
    this.kernel.powerOn(machine);
  }

  #replicas(parts: readonly Part[]): readonly Part[] {
    return parts.flatMap((part) => this.plane?.replicasOf(part) ?? part);
  }

  add(part: Part): void {
    this.parts.set(part.name, part);
    const { name, machine, wiring, hasDisk, hasFiles, mayRecord } = part;
    const fill = this.#fill(part);
    checkFlags(part, fill, this.options);
    const isOurs = fill === 'reference';
    const disk = hasDisk ? this.#disk(name) : undefined;
    const memory = hasFiles ? this.#memory : undefined;
    this.kernel.add({
      name,
      machine,
      wiring: {
        ...wiring, ...(disk && { disk }),
        ...(memory && { memory, verbs: this.#verbs }),
        ...(part.hasFront && { [FRONT]: new Frontend(sightOf(this)) }),
        ...this.plane?.wiringOf(part),
      },
      onStart: () => this.runs.started(part),
      onEnd: () => {
        this.runs.ended(part);
        if (part.isElected) this.plane?.processes.ended(name);
      },
      openNetwork: isOurs,
      mayRecord: (isOurs || part.hasTwin === true) && mayRecord === true,
      listens: isOurs || part.isChecked ? part.listens ?? [] : [],
      realm: () => (part.hasTwin && !isOurs
        ? this.#twinned(part, fill) : this.#realm(part, fill)),
      bootData: () => {
        const flags = flagsFor(part, this.options.flags ?? {});
        const node = this.nodes.get(machine);
        return defined({
          flags, disk: disk?.contents(), node,
          nodeIndex: node && [...this.nodes.keys()].indexOf(machine) + 1,
          boots: node && (this.boots.get(machine) ?? 1),
          hasReplicas: this.plane && true,
          isWithin: part.within === undefined ? undefined : true,
        });
      },
    });
  }

  /** Whether anything stands in the slot. */
  isFilled(part: Part): boolean {
    const fill = this.#fill(part);
    if (fill === 'empty' || !this.#isChosen(part)) return false;
    return fill !== 'reference' || part.component !== undefined;
  }

  /** Tells whether the manager's flag --controllers lets a part run. */
  #isChosen(part: Part): boolean {
    if (part.group !== CONTROLLER_MANAGER) return true;
    const { controllers } = flagsFor(part, this.options.flags ?? {});
    return controllers === undefined || isChosen(part.slot, controllers);
  }

  isCustom(name: string): boolean {
    return typeof this.#fill({ name, slot: name.split('/')[0]! }) !== 'string';
  }

  #fill({ name, slot }: Pick<Part, 'name' | 'slot'>): SlotFill {
    const { slots = {} } = this.options;
    return slots[name] ?? slots[slot] ?? 'reference';
  }

  #realm(part: Part, fill: SlotFill): RealmEnd {
    if (typeof fill === 'object') return fill.realm(part.name);
    const component = typeof fill === 'function'
      ? fill as AnyComponent : part.component;
    assert(component, `${part.name} has a component to start`);
    const realm = new Realm(
      (started) => component(contextFor(started) as never), apiErrors,
    );
    return this.options.throughText
      ? textRealm(realm) : localRealm(realm, this.options.hop);
  }

  #twinned(part: Part, fill: SlotFill): RealmEnd {
    const ours = this.#realm(part, 'reference');
    return this.kernel.now < 0 ? ours
      : withShadow(this.#realm(part, fill), ours);
  }

  #disk(name: string): MemoryDisk {
    const random = createRandom(`${this.#seed}/disk/${name}`);
    const disk = new MemoryDisk(random, this.kernel);
    this.disks.set(name, disk);
    return disk;
  }

  #write(actor: string, entry: EntryBody): void {
    this.kernel.write(actor, entry);
    this.#dependencies.heard(actor, entry);
    if (entry.kind === 'says') this.runs.said(actor, entry);
    if (entry.kind !== 'stored') return;
    this.state.note(entry);
    const called = this.lazy.calledBy(entry);
    if (called === undefined) return;
    const { kernel } = this;
    for (const { name } of this.wake(called)) {
      kernel.agenda.add(kernel.now, () => this.start(name));
    }
  }
}

export type { RecordedBody };

function nodeSpecs(nodes: number | readonly NodeSpec[]): readonly NodeSpec[] {
  if (typeof nodes !== 'number') return nodes;
  return Array.from({ length: nodes }, (_, i) => ({ name: `node-${i + 1}` }));
}

/** Between processes of one machine a socket is quick; between machines a
 *  message takes what the scenario says. */
const LOCAL_MICROS = 50;

function latencyOf(given: NonNullable<ClusterOptions['latency']>): Latency {
  const [low, high] = typeof given === 'number' ? [given, given] : given;
  const from = microsOf(low);
  const to = microsOf(high);
  return (a, b, random) => {
    if (a.machine === b.machine) return LOCAL_MICROS;
    return from === to ? from : random.integer(from, to);
  };
}
