// Runs a cluster for hosts and scenarios: time, faults and questions.

import type { Journal } from '../kernel/journal.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { inOrder } from '../kernel/sequence.ts';
import type { Step } from '../kernel/sequence.ts';
import { microsOf, type Micros, type Millis } from '../kernel/time.ts';
import type { ApiObject, Key } from '../machinery/api/meta.ts';
import type { EntryBody, EntryOf, JournalEntry }
  from '../machinery/contract/journal.ts';
import { checkKey, checkResource } from './validate-names.ts';
import { crashAtCall, interfere } from './faults/call-faults.ts';
import { checkNode, flagWarnings } from './check-options.ts';
import type { Cloud } from './cloud.ts';
import { Commands } from './kubectl-commands.ts';
import { ConvergedWatch } from './converged.ts';
import type { Builder } from './create-cluster.ts';
import { corruptLog, slowDisks } from './faults/disk-faults.ts';
import { checkMethod } from './faults/faults.ts';
import { among, partsNamed, resolved, unknownName } from './faults/targets.ts';
import { registration } from './node-object.ts';
import type {
  CallFault, Cluster, Duration, KubectlInput, KubectlRun, NodeSpec, RunUntil,
} from './options.ts';
import { pluginFaultIn } from './faults/cni-faults.ts';
import { checkRequest } from './validate-requests.ts';
import { QuietWatch } from './settled.ts';
import { microsIn, runUntil, runUntilAsync } from './run-until.ts';
import type { Watch } from './run-until.ts';

/** Faults that bring something back. */
const BACK = ['start', 'replace', 'heal'];

export class RunningCluster implements Cluster {
  bootEnd = 0;
  readonly #builder: Builder;
  readonly #commands: Commands;
  /** Time at which a part was last started or reconnected. */
  #backAt: Micros = -Infinity;

  constructor(builder: Builder) {
    this.#builder = builder;
    this.#commands = new Commands(builder.kernel);
  }

  /** Large parts are no fields, since test runners print all fields. */
  get kernel(): Kernel<EntryBody> {
    return this.#builder.kernel;
  }

  get journal(): Journal<EntryBody> {
    return this.#builder.kernel.journal;
  }

  get warnings(): readonly string[] {
    return flagWarnings(this.#builder.options);
  }

  get flags(): Cluster['flags'] {
    return this.#builder.options.flags ?? {};
  }

  get provider(): Cluster['provider'] {
    return this.#builder.options.cloud;
  }

  get now(): Millis {
    return this.kernel.now / 1000;
  }

  get nodes(): readonly string[] {
    return [...this.#builder.nodes.keys()];
  }

  get components(): readonly string[] {
    return [...this.#builder.parts.keys()];
  }

  /** Starts everything, and waits for t = 0 if that is in the future. What
   *  a learner brings starts at t = 0, when the rest is there. `addons` are
   *  manifests, which kubectl applies halfway through a warm boot. */
  boot(addons: readonly string[]): void {
    const isWarm = this.kernel.now < 0;
    const late: string[] = [];
    for (const part of this.#builder.parts.values()) {
      if (!this.#builder.isFilled(part)) continue;
      if (this.#builder.isCustom(part.name)) late.push(part.name);
      else this.#begin(part.name);
      if (part.hasTwin && isWarm) void this.kernel.start(part.name);
    }
    const { images = {} } = this.#builder.options;
    for (const [image, runs] of Object.entries(images)) {
      this.tell('registry', { image, runs });
    }
    if (addons.length > 0) this.kernel.run(this.kernel.now / 2);
    for (const addon of addons) this.kubectl(['apply', '-f', '-'], addon);
    if (isWarm) this.kernel.run(-1);
    this.bootEnd = this.journal.length;
    this.kernel.run(0);
    // Twins that have carried the boot make room.
    for (const name of late) this.kernel.crash(name);
    for (const name of late) this.#begin(name);
  }

  // ---- time ----

  run(duration: Duration): void {
    this.kernel.run(this.kernel.now + microsIn(duration));
  }

  async runAsync(duration: Duration): Promise<void> {
    await this.kernel.runAsync(this.kernel.now + microsIn(duration));
  }

  runUntil(until: RunUntil, limitMs?: Millis): boolean {
    return runUntil(this.kernel, this.#watch(until), limitMs);
  }

  runUntilAsync(until: RunUntil, limitMs?: Millis): Promise<boolean> {
    return runUntilAsync(this.kernel, this.#watch(until), limitMs);
  }

  #watch(until: RunUntil): Watch {
    if (until === 'quiet') return new QuietWatch(this.kernel);
    if (until === 'converged') {
      return new ConvergedWatch(this.kernel, this.#builder.state, {
        commands: this.#commands.underWay, backAt: this.#backAt,
      });
    }
    const isThere = (): boolean => until(this);
    const nextLook = (end: Micros): Micros => end;
    return { isThere, nextLook };
  }

  // ---- commands from outside ----

  kubectl(
    args: readonly string[],
    input: string | KubectlInput = '',
  ): KubectlRun {
    return this.#commands.start({ args }, input);
  }

  shell(line: string, input: string | KubectlInput = ''): KubectlRun {
    return this.#commands.start({ line }, input);
  }

  tell(component: string, request: unknown): void {
    if (!this.#builder.parts.has(component)) {
      throw unknownName(this.#builder, component);
    }
    if (!this.#builder.isCustom(component)) checkRequest(component, request);
    const [slot, node = ''] = component.split('/');
    const fault = slot === 'container-runtime' && pluginFaultIn(request);
    if (fault) this.#fault(fault, node);
    void this.kernel.ask(component, request, () => {});
  }

  // ---- faults ----

  crash(who: string): void {
    this.#end('crash', this.#resolved(who));
  }

  sell(node: string): void {
    this.#cloud('delete').order('remove', node);
    this.#end('sell', node);
  }

  shutDown(node: string): void {
    this.#cloud('shut down').order('stop', node);
    this.#end('shut-down', node);
  }

  #cloud(deed: string): Cloud {
    if (this.#builder.cloud) return this.#builder.cloud;
    throw new Error(`cannot ${deed} a VM without a cloud provider: use the `
      + 'fixture cloud, or the option provider');
  }

  #end(what: string, name: string): void {
    this.#faultOf(what, name);
    const parts = this.#partsOf(name);
    if (this.#isNode(name)) this.kernel.powerOff(name);
    else for (const part of parts) this.kernel.crash(part);
    if (!this.kernel.machines.has(name)) return;
    for (const part of parts) this.#builder.disks.get(part)?.losePower();
  }

  corruptLog(who: string, record?: number): void {
    const member = this.#resolved(who);
    corruptLog(this.#builder, member, record);
    this.#fault('corrupt-log', member);
  }

  slowDisk(who: string, by: Duration): void {
    const name = this.#resolved(who);
    const micros = microsIn(by);
    slowDisks(this.#builder, name, micros);
    this.#fault(micros === 0 ? 'mend-disk' : 'slow-disk', name);
  }

  crashAt(who: string, when: 'before' | 'after', method: string): void {
    const name = this.#resolved(who);
    crashAtCall(this.#builder, { name, when, method }, (of) => {
      this.#fault('crash', of, { when: `${when} ${method}` });
      this.kernel.crash(of);
    });
  }

  stop(who: string): Step {
    const { nodes, cloud } = this.#builder;
    if (cloud && nodes.has(who)) return void this.shutDown(who);
    const name = this.#resolved(who);
    this.#faultOf('stop', name);
    return inOrder(this.#partsOf(name), (part) => this.kernel.stop(part));
  }

  start(who: string): Step {
    const name = this.#resolved(who);
    const { nodes, cloud } = this.#builder;
    if (nodes.has(name)) cloud?.order('start', name);
    this.#faultOf('start', name);
    if (this.#isNode(name)) this.#builder.powerOn(name);
    return inOrder(this.#partsOf(name), (part) => this.#builder.start(part));
  }

  pause(who: string, time?: Duration): void {
    const name = this.#resolved(who);
    this.#faultOf('pause', name);
    const { agenda, now } = this.kernel;
    const parts = this.#partsOf(name).map((part) =>
      ({ part, isPaused: this.kernel.pause(part) }));
    for (const part of this.#within(name)) this.kernel.pause(part);
    if (time === undefined) return;
    agenda.add(now + microsIn(time), () => {
      const left = parts.filter(({ isPaused }) => isPaused());
      if (left.length === 0) return;
      this.#faultOf('start', name);
      return inOrder(left, ({ part }) => this.#builder.start(part));
    });
  }

  replace(who: string): Step {
    const name = this.#resolved(who);
    this.#faultOf('replace', name);
    return inOrder(this.#partsOf(name), (part) => {
      this.kernel.crash(part);
      return this.#builder.start(part);
    });
  }

  partition(
    a: readonly string[],
    b: readonly string[],
    oneWay = false,
  ): void {
    const builder = this.#builder;
    const one = a.map((who) => this.#resolved(who));
    const other = b.map((who) => this.#resolved(who));
    this.#fault('partition', `${one.join(', ')} | ${other.join(', ')}`);
    this.kernel.cut({
      a: among(builder, one), b: among(builder, other), oneWay,
    });
  }

  heal(): void {
    this.#fault('heal', '');
    this.kernel.network.heal();
  }

  cutWatches(who: string): void {
    const of = this.#resolved(who);
    this.#faultOf('cut-watch', of);
    for (const part of [...this.#partsOf(of), ...this.#within(of)]) {
      const { streams } = this.kernel.instance(part);
      for (const call of [...streams.values()]) {
        this.kernel.exchange.reset(call);
      }
    }
  }

  expireWatches(): void {
    this.#fault('expire-watches', '');
    for (const { name, slot } of this.#builder.parts.values()) {
      if (slot === 'kube-apiserver') this.tell(name, { expireWatches: true });
    }
  }

  skew(machine: string, by: Millis): void {
    if (!this.kernel.machines.has(machine)) {
      throw unknownName(this.#builder, machine);
    }
    this.#fault('skew', machine);
    this.kernel.skew(machine, microsOf(by));
  }

  interfere(fault: CallFault): () => void {
    checkMethod(fault.method);
    const of = fault.of === undefined ? {} : { of: this.#resolved(fault.of) };
    this.#fault(fault.what, fault.method);
    return interfere(this.#builder, { ...fault, ...of });
  }

  join(node: NodeSpec): void {
    const parts = this.#builder.addNode(node);
    this.#fault('join', node.name);
    for (const part of parts) this.#begin(part.name);
  }

  register(node: NodeSpec): void {
    checkNode(node, this.#builder.nodes);
    this.#fault('register', node.name);
    const manifest = JSON.stringify(registration(node));
    this.kubectl(['create', '-f', '-'], manifest);
  }

  // ---- questions ----

  object<T extends ApiObject>(resource: string, key: Key): T | undefined {
    const found = this.#builder.state.get(resource, key);
    if (found === undefined) {
      checkResource(resource);
      checkKey(resource, key);
    }
    return found as T | undefined;
  }

  objects<T extends ApiObject>(resource: string): readonly T[] {
    const found = this.#builder.state.list(resource);
    if (found.length === 0) checkResource(resource);
    return found as readonly T[];
  }

  leaderOf(slot: string): string | undefined {
    return this.#builder.plane?.leaderOf(slot);
  }

  entries(): Iterable<JournalEntry> {
    return this.journal.entries();
  }

  digest(): string {
    return this.journal.digest();
  }

  // ---- inside ----

  #begin(name: string): void {
    if (this.#builder.isCustom(name)) {
      // It may be asynchronous, so it starts when virtual time advances.
      this.kernel.agenda.add(this.kernel.now, () => this.#builder.start(name));
    } else void this.#builder.start(name);
  }

  /** Under the one name that lanes and checks know it by. */
  #faultOf(what: string, name: string): void {
    const hits = this.#partsOf(name);
    const [only] = hits;
    if (hits.length === 1 && only !== undefined) this.#fault(what, only);
    else this.#fault(what, name, { hits });
  }

  #fault(
    what: string,
    target: string,
    more: Pick<EntryOf<'fault'>, 'hits' | 'when'> = {},
  ): void {
    if (BACK.includes(what)) this.#backAt = this.kernel.now;
    this.kernel.cause = -1;
    this.kernel.write('world', { kind: 'fault', what, target, ...more });
  }

  #isNode(name: string): boolean {
    return this.#builder.nodes.has(name)
      || this.#builder.plane?.hasMachine(name) === true;
  }

  #partsOf(name: string): string[] {
    return partsNamed(this.#builder, name);
  }

  /** Gives the controllers within the managers that a name stands for. */
  #within(name: string): string[] {
    const { plane } = this.#builder;
    return this.#partsOf(name).flatMap((part) =>
      plane?.processes.within(part) ?? []);
  }

  #resolved(name: string): string {
    return resolved(this.#builder, name);
  }
}
