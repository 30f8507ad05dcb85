// Tracks what actually runs on each node. This is based on process events
// instead of Pod statuses, because a Pod can keep running after its API object
// is deleted.
import { keyOf } from '../../../engine/index.ts';
import type {
  EntryOf, JournalEntry, Millis, v1,
} from '../../../engine/index.ts';
import { shortKey } from './object-cards.ts';
import type { Container, MachinePod, Put, MachineData } from './figure-data.ts';

interface Running extends Container {
  /** The number of consecutive probe failures. */
  readonly failures?: number;
}

interface Held {
  readonly pod: v1.Pod;
  readonly node: string;
  readonly isEnding: boolean;
  readonly containers: readonly Running[];
}

/** Looks ahead in the simulation's event log to find when a slow operation will
 *  end. */
export interface EndTimes {
  /** Returns when an image pull finishes, or undefined if it does not in this
   *  run. */
  imageUntil(node: string, pod: string, container: string, from: Millis):
    Millis | undefined;
  /** Returns when the container next starts after `from`, or undefined if it
   *  does not in this run. */
  startAfter(node: string, pod: string, container: string, from: Millis):
    Millis | undefined;
}

function containersOf({ spec }: v1.Pod): readonly Running[] {
  return [
    ...(spec.initContainers ?? []).map(({ name, restartPolicy }) => ({
      name, kind: restartPolicy === 'Always' ? 'sidecar' as const
        : 'init' as const, state: 'todo' as const,
    })),
    ...spec.containers.map(({ name }) => (
      { name, kind: 'app' as const, state: 'todo' as const })),
  ];
}

function specOf({ spec }: v1.Pod, name: string): v1.Container | undefined {
  return [...spec.initContainers ?? [], ...spec.containers]
    .find((each) => each.name === name);
}

/** Converts a tracked container to the figure's data format, leaving out the
 *  probe failure count. */
function plain(
  { name, kind, state, from, until, waits }: Running,
): Container {
  return {
    name, kind, state, ...(from !== undefined && { from }),
    ...(until !== undefined && { until }), ...(waits && { waits }),
  };
}

function isRestarted({ spec }: v1.Pod, { kind }: Running, code: number) {
  if (kind === 'sidecar') return true;
  const { restartPolicy = 'Always' } = spec;
  if (restartPolicy === 'Never') return false;
  return code !== 0 || (kind === 'app' && restartPolicy === 'Always');
}

export class Machines {
  readonly #put: Put;
  readonly #ahead: EndTimes;
  readonly #rooms = new Map<string, MachineData>();
  /** Machines whose VM and Node object have both been deleted. The figure keeps
   *  an empty placeholder for each until a new Node joins. */
  readonly #lots = new Set<string>();
  /** The Pods on all machines, keyed by node and UID, such as 'node-1/5f…'. */
  readonly #held = new Map<string, Held>();
  /** Maps a Pod key such as 'default/web' to its keys in #held, oldest
   *  first. */
  readonly #named = new Map<string, readonly string[]>();
  /** The Pod objects in the API server, by key. */
  readonly #written = new Map<string, v1.Pod>();

  constructor(put: Put, ahead: EndTimes) {
    this.#put = put;
    this.#ahead = ahead;
  }

  read(entry: JournalEntry): void {
    const t = entry.at / 1_000;
    switch (entry.kind) {
      case 'stored': this.#stored(entry); break;
      case 'saw': this.#saw(entry); break;
      case 'cri': this.#cri(entry); break;
      case 'process': this.#process(entry, t); break;
      case 'probe': this.#probe(entry); break;
      default:
    }
  }

  room(node: string, change: Partial<MachineData>): void {
    const room = { ...this.#rooms.get(node), ...change } as MachineData;
    for (const name of Object.keys(change) as (keyof MachineData)[]) {
      if (change[name] === undefined) {
        delete (room as Partial<MachineData>)[name];
      }
    }
    this.#rooms.set(node, room);
    this.#put(`room/${node}`, room);
  }

  get nodes(): readonly string[] {
    return [...this.#rooms.keys()];
  }

  /** Clears a machine's Pods after it has rebooted. */
  restarted(node: string): void {
    for (const [name, held] of this.#held) {
      if (held.node === node) this.#forget(name);
    }
  }

  /** Marks a machine's VM as deleted and clears its Pods. */
  gone(node: string): void {
    if (!this.#rooms.has(node)) return;
    this.room(node, { fate: 'gone' });
    this.restarted(node);
  }

  #remove(node: string): void {
    this.#rooms.delete(node);
    this.#put(`room/${node}`, null);
  }

  #nodeStored({ key, before, after }: EntryOf<'stored'>): void {
    if (after === undefined) {
      if (this.#rooms.get(key)?.fate === 'gone') this.#lots.add(key);
      else this.#remove(key);
      return;
    }
    if (before === undefined) {
      for (const lot of this.#lots) this.#remove(lot);
      this.#lots.clear();
    }
    const zone = after.metadata.labels?.['topology.kubernetes.io/zone'];
    if (!this.#rooms.has(key)) {
      this.room(key, {
        kind: 'room', kubelet: 'works', ...(zone ? { zone } : {}),
      });
    } else if (zone && this.#rooms.get(key)!.zone === undefined) {
      this.room(key, { zone });
    }
  }

  #stored(entry: EntryOf<'stored'>): void {
    const { resource, key, after } = entry;
    if (resource === 'nodes') this.#nodeStored(entry);
    if (resource !== 'pods') return;
    if (after === undefined) this.#written.delete(key);
    else this.#written.set(key, after as v1.Pod);
    for (const name of this.#named.get(key) ?? []) {
      const held = this.#held.get(name)!;
      const { phase } = (after as v1.Pod | undefined)?.status ?? {};
      const isRefused = phase === 'Failed' && this.#isSame(held)
        && held.containers.every(({ state }) => state === 'todo');
      // The kubelet rejected this Pod, so none of its containers will start.
      if (isRefused) this.#forget(name);
      else this.#show(name, held);
    }
  }

  #isSame({ pod }: Held): boolean {
    return this.#written.get(keyOf(pod))?.metadata.uid === pod.metadata.uid;
  }

  #saw({ actor, resource, object, type }: EntryOf<'saw'>): void {
    if (resource !== 'pods' || !actor.startsWith('kubelet/')) return;
    const node = actor.slice('kubelet/'.length);
    const pod = object as v1.Pod;
    if (pod.spec.nodeName !== node) return;
    const name = `${node}/${pod.metadata.uid}`;
    const known = this.#held.get(name);
    if (known === undefined) {
      const { phase } = pod.status ?? {};
      const isOver = type === 'DELETED' || phase === 'Failed'
        || phase === 'Succeeded';
      if (isOver) return;
      this.#keep(name, {
        pod, node, isEnding: false, containers: containersOf(pod),
      });
      return;
    }
    const isEnding = known.isEnding || type === 'DELETED'
      || pod.metadata.deletionTimestamp !== undefined;
    if (isEnding === known.isEnding) return;
    this.#keep(name, {
      ...known, isEnding, containers: known.containers.map((each) => (
        each.state === 'runs' || each.state === 'ready'
          ? { ...each, state: 'ending' } : each)),
    });
  }

  #cri({ actor, op, pod, container, result, sentAt }: EntryOf<'cri'>): void {
    const node = actor.slice(actor.indexOf('/') + 1);
    const name = this.#nameOf(node, pod);
    if (name === undefined) return;
    if (op === 'removePodSandbox') {
      // Remove the oldest Pod with this key, because a replacement with the
      // same name may already exist.
      this.#forget(this.#named.get(pod)!.find((each) => (
        this.#held.get(each)!.node === node))!);
    }
    if (op !== 'pullImage' || container === undefined) return;
    if (result === 'ok') return;
    this.#change(name, container, ({ name: called, kind }) => ({
      name: called, kind, state: 'waits', from: sentAt / 1_000,
    }));
  }

  /** Records the start of an image pull. */
  pulls(node: string, pod: string, container: string, from: Millis): void {
    const name = this.#nameOf(node, pod);
    const until = this.#ahead.imageUntil(node, pod, container, from);
    if (name === undefined) return;
    this.#change(name, container, (each) => ({
      ...each, state: 'image', from, ...(until === undefined ? {} : { until }),
    }));
  }

  #process(entry: EntryOf<'process'>, t: Millis): void {
    const { actor, pod, container, what, exitCode = 0 } = entry;
    const node = actor.slice(actor.indexOf('/') + 1);
    const name = this.#nameOf(node, pod);
    if (name === undefined) return;
    const held = this.#held.get(name)!;
    this.#change(name, container, (each) => {
      const { waits = [] } = each;
      const said = { name: each.name, kind: each.kind,
        ...(waits.length > 0 && { waits }) };
      if (what === 'signalled') return { ...each, state: 'ending' };
      if (what === 'started') return { ...said, ...this.#begun(held, each) };
      if (held.isEnding || !isRestarted(held.pod, each, exitCode)) {
        return { ...said, state: exitCode === 0 ? 'ended' : 'failed' };
      }
      const until = this.#ahead.startAfter(node, pod, container, t);
      const wait = (until ?? t) - t;
      return {
        ...said, state: exitCode === 0 ? 'ended' : 'waits', from: t,
        ...(until !== undefined && { until, waits: [...waits, wait] }),
      };
    });
  }

  /** Returns a started container's state. App containers and sidecars without a
   *  readiness or startup probe are ready immediately. */
  #begun({ pod }: Held, { kind, name }: Running): Pick<Running, 'state'> {
    const { readinessProbe, startupProbe } = specOf(pod, name) ?? {};
    const isAsked = readinessProbe !== undefined || startupProbe !== undefined;
    return { state: kind === 'init' || isAsked ? 'runs' : 'ready' };
  }

  #probe({ actor, pod, container, probe, result }: EntryOf<'probe'>): void {
    const name = this.#nameOf(actor.slice(actor.indexOf('/') + 1), pod);
    if (name === undefined || probe === 'liveness') return;
    const spec = specOf(this.#held.get(name)!.pod, container);
    this.#change(name, container, (each) => {
      if (each.state !== 'runs' && each.state !== 'ready') return each;
      if (result === 'success') {
        const isReady = probe === 'readiness'
          || spec?.readinessProbe === undefined;
        return { ...each, state: isReady ? 'ready' : each.state, failures: 0 };
      }
      const failures = (each.failures ?? 0) + 1;
      const isOut = failures >= (spec?.readinessProbe?.failureThreshold ?? 3);
      return { ...each, failures, state: isOut ? 'runs' : each.state };
    });
  }

  /** Finds the newest Pod with this key on a node. Process events always refer
   *  to the newest one. */
  #nameOf(node: string, key: string): string | undefined {
    return this.#named.get(key)?.findLast((name) => (
      this.#held.get(name)!.node === node));
  }

  #change(
    name: string, container: string, change: (each: Running) => Running,
  ): void {
    const held = this.#held.get(name)!;
    this.#keep(name, {
      ...held, containers: held.containers.map((each) => (
        each.name === container ? change(each) : each)),
    });
  }

  #keep(name: string, held: Held): void {
    const key = keyOf(held.pod);
    if (!this.#held.has(name)) {
      this.#named.set(key, [...this.#named.get(key) ?? [], name]);
    }
    this.#held.set(name, held);
    this.#show(name, held);
  }

  #show(name: string, held: Held): void {
    const shown: MachinePod = {
      kind: 'pod', node: held.node, name: shortKey(keyOf(held.pod)),
      containers: held.containers.map(plain),
      ...(!this.#isSame(held) && { isOrphan: true }),
    };
    this.#put(`on/${name}`, shown);
  }

  #forget(name: string): void {
    const held = this.#held.get(name);
    if (held === undefined) return;
    const key = keyOf(held.pod);
    this.#named.set(key, this.#named.get(key)!.filter((each) => each !== name));
    this.#held.delete(name);
    this.#put(`on/${name}`, null);
  }
}
