// Converts a run's journal (the simulation's event log) into a RunHistory, the
// JSON data from which the cluster diagram is drawn. This file imports the
// engine, so only the build and web workers may use it.
import {
  allocatable, conditionOf, isTerminating, looksOf, objectName, podRequests,
  readyStatus,
} from '../../engine/index.ts';
import type {
  ApiObject, EndpointSlice, EntryOf, JournalEntry, Millis, v1,
} from '../../engine/index.ts';
import type {
  UserRequest, Change, RunHistory, NodeThing, PodThing, SliceThing, FilmItem,
  Users,
} from './format.ts';

export interface FilmOptions {
  readonly from?: Millis;
  readonly to: Millis;
  /** Name prefixes of the objects to show, such as 'pod/web'. The default is
   *  every object that the cluster does not create by itself. */
  readonly objects?: readonly string[];
}

const GIB = 1024 ** 3;
const SLICES = 'endpointslices.discovery.k8s.io';
const LEASES = 'leases.coordination.k8s.io';
/** The resources that the cluster diagram can draw. */
const TOLD = new Set(['pods', 'nodes', 'services', SLICES]);
/** The Service that the API server creates for itself. Hidden by default. */
const OWN = 'service/kubernetes';

function thousandths(amount: number | undefined): number {
  return (amount ?? 0) / 1000;
}

/** Converts millibytes to GiB. Two decimals are enough for the short bars in
 *  the diagram. */
function gib(milliBytes: number | undefined): number {
  return Math.round(thousandths(milliBytes) / GIB * 100) / 100;
}

function nodeThing(node: v1.Node): NodeThing {
  const room = allocatable(node);
  const zone = node.metadata.labels?.['topology.kubernetes.io/zone'];
  const ready = readyStatus(node);
  return {
    kind: 'node',
    ...(zone === undefined ? {} : { zone }),
    cpu: thousandths(room['cpu']),
    memory: gib(room['memory']),
    pods: thousandths(room['pods']),
    ...(ready === undefined ? {} : { ready }),
    taints: (node.spec.taints ?? []).map(({ key, effect }) => (
      `${key.replace('node.kubernetes.io/', '')}:${effect}`
    )),
  };
}

function podThing(pod: v1.Pod): PodThing {
  const { nodeName } = pod.spec;
  const { fill, label } = looksOf(pod);
  const booked = podRequests(pod);
  const scheduled = conditionOf(pod, 'PodScheduled');
  const why = scheduled?.status === 'False' ? scheduled.message : undefined;
  const restarts = (pod.status?.containerStatuses ?? [])
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
  return {
    kind: 'pod',
    ...(nodeName === undefined ? {} : { node: nodeName }),
    fill,
    word: label.startsWith('Pending, bound') ? 'starting' : label,
    restarts,
    cpu: thousandths(booked['cpu']),
    memory: gib(booked['memory']),
    ...(why === undefined ? {} : { why }),
  };
}

function sliceThing(slice: EndpointSlice): SliceThing {
  const { namespace, labels } = slice.metadata;
  const service = labels?.['kubernetes.io/service-name'] ?? '';
  const ends = (slice.endpoints ?? []).map((end) => {
    const { addresses, conditions, targetRef, nodeName } = end;
    return {
      ip: addresses[0] ?? '',
      ...(targetRef?.name === undefined ? {}
        : { pod: objectName('pods', `${namespace}/${targetRef.name}`) }),
      ...(nodeName === undefined ? {} : { node: nodeName }),
      isReady: conditions.ready !== false,
    };
  });
  const name = objectName('services', `${namespace}/${service}`);
  return { kind: 'slice', service: name, ends };
}

function thingOf(resource: string, object: ApiObject): FilmItem | undefined {
  switch (resource) {
    case 'nodes': return nodeThing(object as v1.Node);
    case 'pods': return podThing(object as v1.Pod);
    case SLICES: return sliceThing(object as EndpointSlice);
    case 'services': {
      const { clusterIP = '', ports = [] } = (object as v1.Service).spec;
      const port = ports[0] === undefined ? '' : `:${ports[0].port}`;
      return { kind: 'service', address: `${clusterIP}${port}` };
    }
    default: return undefined;
  }
}

/** Memoizes a function by the identity of its argument. This helps because a
 *  live run converts the same immutable event log entries many times. */
function once<K extends object, V>(make: (from: K) => V): (from: K) => V {
  const made = new WeakMap<K, { readonly value: V }>();
  return (from) => {
    const known = made.get(from) ?? { value: make(from) };
    made.set(from, known);
    return known.value;
  };
}

const thingIn = once(({ resource, after }: EntryOf<'stored'>) => (
  after === undefined ? null : thingOf(resource, after)));
const textOf = once((thing: FilmItem) => JSON.stringify(thing));
class FilmMaker {
  readonly #options: FilmOptions;
  readonly #changes: Change[] = [];
  readonly #beats: Record<string, Millis[]> = {};
  readonly #users = new Map<string, Users & { readonly asks: UserRequest[] }>();
  /** Machines and components that are switched off or disconnected. */
  readonly #down = new Set<string>();
  /** The last JSON recorded for each object, used to skip unchanged objects. */
  readonly #last = new Map<string, string>();

  constructor(options: FilmOptions) {
    this.#options = options;
  }

  read(entry: JournalEntry): void {
    switch (entry.kind) {
      case 'stored': this.#stored(entry); break;
      case 'routed': this.#routed(entry); break;
      case 'fault': this.#fault(entry); break;
      default:
    }
  }

  film(): RunHistory {
    const { from = 0, to } = this.#options;
    return {
      from, to,
      changes: this.#shownChanges(from),
      beats: this.#beats,
      users: [...this.#users.values()].map((users) => ({
        ...users, asks: users.asks.sort((a, b) => a[0] - b[0]),
      })),
    };
  }

  /** Returns the changes after the time `from`. They are preceded by the last
   *  known state of each object that exists at that time. */
  #shownChanges(from: Millis): Change[] {
    const first = this.#changes.findIndex(([t]) => t > from);
    const start = first === -1 ? this.#changes.length : first;
    const before = new Map<string, Change>();
    for (const change of this.#changes.slice(0, start)) {
      before.delete(change[1]);
      if (change[2] !== null) before.set(change[1], change);
    }
    return [...before.values(), ...this.#changes.slice(start)];
  }

  #isShown(name: string): boolean {
    const { objects } = this.#options;
    // Hide the CoreDNS Pods, which are not part of the application.
    if (name.startsWith('pod/kube-system/coredns-')) return false;
    return objects === undefined ? name !== OWN
      : objects.some((wish) => name.startsWith(wish));
  }

  #put(t: Millis, name: string, thing: FilmItem | null): void {
    const text = thing === null ? 'null' : textOf(thing);
    if (this.#last.get(name) === text) return;
    this.#last.set(name, text);
    this.#changes.push([t, name, thing]);
  }

  #stored(entry: EntryOf<'stored'>): void {
    const { resource, key, after } = entry;
    const t = entry.at / 1000;
    if (resource === LEASES) this.#beat(key, t);
    if (!TOLD.has(resource)) return;
    const name = objectName(resource, key);
    const thing = thingIn(entry);
    if (thing === undefined) return;
    const shown = thing?.kind === 'slice' ? thing.service : name;
    if (!this.#isShown(shown)) return;
    // Terminating objects are still shown, except for EndpointSlices.
    const isGone = thing === null || (resource === SLICES && after
      && isTerminating(after));
    this.#put(t, resource === SLICES ? `slice/${key}` : name,
      isGone ? null : thing);
  }

  #beat(key: string, t: Millis): void {
    const [namespace, node = ''] = key.split('/');
    if (namespace !== 'kube-node-lease') return;
    const { from = 0 } = this.#options;
    if (t > from - MINUTE_MS) (this.#beats[node] ??= []).push(Math.round(t));
  }

  #routed(entry: EntryOf<'routed'>): void {
    const { client, service, endpoint, outcome } = entry;
    const sent = entry.sentAt / 1000;
    const { from = 0, to } = this.#options;
    if (sent < from || sent > to) return;
    const name = `${client} ${service}`;
    const users = this.#users.get(name) ?? {
      name: client, service: objectName('services', service), asks: [],
    };
    this.#users.set(name, users);
    const [namespace] = service.split('/');
    const pod = endpoint === undefined ? ''
      : objectName('pods', `${namespace}/${endpoint}`);
    const over = entry.at / 1000;
    users.asks.push([sent, over, pod, outcome === 'ok' ? 1 : 0]);
  }

  #fault({ what, target, hits = [], at }: EntryOf<'fault'>): void {
    const t = at / 1000;
    if (what === 'heal') {
      for (const name of this.#down) {
        if (this.#last.get(name)?.includes('"partition"')) this.#up(t, name);
      }
    } else if (what === 'partition') {
      // Draw a partition as if its smaller side had been cut off.
      const sides = target.split(' | ').map((side) => side.split(', '));
      const [fewest = []] = sides.sort((a, b) => a.length - b.length);
      for (const name of fewest) this.#switchedOff(t, name, what);
    } else if (what === 'crash' || what === 'stop' || what === 'pause') {
      for (const name of namesOf(target, hits)) {
        this.#switchedOff(t, name, what);
      }
    } else if (what === 'skew') {
      this.#put(t, `skew/${target}`, { kind: 'down', what, since: t });
    } else if (what === 'start' || what === 'replace') {
      for (const name of [target, ...hits]) this.#up(t, `down/${name}`);
    }
  }

  #switchedOff(t: Millis, target: string, what: string): void {
    const name = `down/${target}`;
    if (this.#down.has(name)) return;
    this.#down.add(name);
    this.#put(t, name, { kind: 'down', what, since: t });
  }

  #up(t: Millis, name: string): void {
    if (this.#down.delete(name)) this.#put(t, name, null);
  }
}

const MINUTE_MS = 60_000;

/** Returns the names to show as down after a fault. If the fault's target is a
 *  machine, its name stands for everything that runs on it. If the target is a
 *  set of components, returns each affected component. */
function namesOf(target: string, hits: readonly string[]): readonly string[] {
  const isOne = hits.length === 0 || hits.includes(`kubelet/${target}`);
  return isOne ? [target] : hits;
}

/** Builds a RunHistory from the simulation's event log. The entries must be in
 *  order and begin at the start of the run. */
export function filmOf(
  entries: Iterable<JournalEntry>, options: FilmOptions,
): RunHistory {
  const maker = new FilmMaker(options);
  for (const entry of entries) {
    if (entry.at / 1000 > options.to) break;
    maker.read(entry);
  }
  return maker.film();
}
