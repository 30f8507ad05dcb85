// Tracks the effects of injected faults on the machines and components in a
// figure.
import { machineOfReplica, REPLICATED, standingAfter, withoutMachine }
  from '../../../engine/index.ts';
import type { EntryOf } from '../../../engine/index.ts';
import type { Absent, Put } from './figure-data.ts';
import type { Machines } from './machine-state.ts';
import { CLOUD_MANAGER, homeOf, machineOf, RESIDENTS }
  from './component-names.ts';

export class Faults {
  readonly #put: Put;
  readonly #machines: Machines;
  readonly #cut = new Set<string>();
  readonly #frozen = new Set<string>();
  /** True if the target of the most recent fault was already paused before that
   *  fault. */
  wasFrozen = false;

  constructor(put: Put, machines: Machines) {
    this.#put = put;
    this.#machines = machines;
  }

  read({ what, target, hits = [], at }: EntryOf<'fault'>): void {
    if (what === 'partition') this.#partition(target);
    else if (what === 'heal') this.#heal();
    const standing = standingAfter(what);
    if (standing === undefined) return;
    this.wasFrozen = this.#frozen.has(target);
    for (const name of [target, ...hits]) {
      if (what === 'pause') this.#frozen.add(name);
      else this.#frozen.delete(name);
    }
    if (this.#machines.nodes.includes(target)) {
      this.#power(target, standing === 'up' ? undefined : at / 1_000);
      if (what === 'sell') this.#machines.gone(target);
      if (what === 'shut-down') {
        this.#machines.room(target, { fate: 'stopped' });
      }
      // The components on a machine go down and come up with the machine, so
      // clear their individual faults.
      for (const name of hits) {
        if (homeOf(name) !== undefined) this.#absent(name, undefined);
      }
      return;
    }
    const why = what === 'pause' ? 'paused' : 'crashed';
    if (target === CLOUD_MANAGER) {
      // The cloud-controller-manager's controllers are drawn as one component.
      for (const name of hits) this.#absent(name, undefined);
      this.#absent(target, standing === 'up' ? undefined : why);
      return;
    }
    for (const name of hits.length > 0 ? hits : [target]) {
      const machine = machineOf(name);
      const isKubelet = name.startsWith('kubelet/');
      if (machine !== undefined && isKubelet) {
        this.#machines.room(machine, {
          kubelet: standing === 'up' ? 'works' : why,
        });
      } else if (machine === undefined) {
        this.#absent(name, standing === 'up' ? undefined : why);
      }
    }
  }

  #power(node: string, darkSince: number | undefined): void {
    this.#machines.room(node, {
      darkSince, kubelet: darkSince === undefined ? 'works' : 'crashed',
      ...(darkSince === undefined && { fate: undefined }),
    });
    if (darkSince === undefined) this.#machines.restarted(node);
  }

  #absent(name: string, why: Absent['why'] | undefined): void {
    // Replicas of control plane components are tracked individually in
    // control-plane-state.ts. For other controllers, all replicas are drawn as
    // one.
    const slot = withoutMachine(name);
    const hasSeat = REPLICATED.some((each) => each === slot);
    if (hasSeat && machineOfReplica(name) !== undefined) return;
    this.#put(`absent/${slot}`, why === undefined
      ? null : { kind: 'absent', why });
  }

  /** Marks the smaller side of a partition as cut off. */
  #partition(target: string): void {
    const sides = target.split(' | ').map((side) => side.split(', '));
    const isStore = (side: string[]): number => (
      Number(side.includes('kube-apiserver')));
    const [fewest = []] = sides.sort((a, b) => (
      a.length - b.length || isStore(a) - isStore(b)));
    const names = fewest.flatMap((name) => (RESIDENTS.includes(name)
      ? this.#machines.nodes.map((node) => `${name}/${node}`) : [name]));
    for (const name of names) this.#setCut(name, true);
  }

  #heal(): void {
    for (const name of this.#cut) this.#setCut(name, false);
  }

  #setCut(name: string, isCut: boolean): void {
    if (isCut) this.#cut.add(name);
    else this.#cut.delete(name);
    const machine = machineOf(name)
      ?? (this.#machines.nodes.includes(name) ? name : undefined);
    if (machine === undefined) {
      this.#absent(name, isCut ? 'cut off' : undefined);
    } else this.#machines.room(machine, { isCutOff: isCut || undefined });
  }
}
