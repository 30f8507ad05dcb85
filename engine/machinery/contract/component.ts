// The contract: what a component is given, and all it can reach. Ours and a
// learner's are given the same.
// Upstream: client-go's clientset, informers, workqueue and recorder, and
// each component's own options. Different: one object instead of many, and
// requests are Calls, so that one contract serves processes and promises.

import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import type { Random } from '../../kernel/random.ts';
import type { Work } from '../../kernel/realm.ts';
import type { Key, Millis, NodeName } from '../api/meta.ts';
import type { Resource } from '../api/resource.ts';
import type {
  ApiObject, List, New, ResourceVersion, WatchEvent,
} from '../api/meta.ts';
import type * as v1 from '../api/v1.ts';
import type * as appsv1 from '../api/appsv1.ts';
import type * as coordinationv1 from '../api/coordinationv1.ts';
import type * as discoveryv1 from '../api/discoveryv1.ts';
import type * as schedulingv1 from '../api/schedulingv1.ts';
import type { RecordedBody } from './journal.ts';
import type { Informer } from '../cache/informer.ts';
import type { Workqueue } from '../workqueue/workqueue.ts';
import type { EventRecorder } from '../events/recorder.ts';

/** A component's name: its slot, and the node if each node has one. The API
 *  server knows it by this name, and the timeline has a lane for it:
 *  'kube-scheduler', 'kubelet/node-2'. */
export type ComponentName = string;

/** What a component is handed when it starts: all that it can reach. */
export interface ComponentContext {
  /** The component's own name, such as 'controllers/keep-one'. */
  readonly name: ComponentName;
  /** Sends requests to the API server. */
  readonly client: Client;
  /** Tells the time, and waits. */
  readonly clock: Clock;
  /** Numbers that look random. The same seed gives the same numbers in every
   *  run; a component that is started again draws others. */
  readonly random: Random;
  /** Writes a line onto this component's lane of the timeline. */
  readonly log: (message: string) => void;
  /** The component's flags, by their names without dashes, with the defaults
   *  of Kubernetes 1.36: `flags['node-monitor-period']` is '5s' for a
   *  controller of kube-controller-manager. */
  readonly flags: Readonly<Record<string, string>>;
  /** Keeps a local copy of a resource: lists it once, then watches it. Asked
   *  twice with the same options it gives the same informer. */
  informer<T extends ApiObject>(
    resource: Resource<T>,
    options?: ListOptions,
  ): Informer<T>;
  /** Makes a queue of keys that are to be looked at. The journal names it
   *  by `name` when a key comes back after an error. */
  queue(name: string): Workqueue;
  /** Starts a process beside the others. If it fails, the whole component
   *  stops, and the journal says which process it was. */
  spawn(name: string, run: () => Process | Promise<void>): void;
  /** Starts `workers` workers. Each takes a key from the queue, calls
   *  `reconcile` with it, and takes the next. They begin once all informers
   *  have synced. A key whose call fails comes back by `addRateLimited`. */
  reconcile(queue: Workqueue, workers: number, reconcile: Reconcile): void;
  /** Runs when the component is asked to stop (SIGTERM), and not when it
   *  crashes. The component stops once all such functions have ended. */
  onStop(run: () => Process | Promise<void>): void;
}

/** A component is this function. It is called at each start and returns at
 *  once; what has to go on it hands to `spawn`, `reconcile` or a timer. */
export type Component = (ctx: ComponentContext) => void;

/** What one pass over a key may give back; `{}` and nothing mean the same. */
export interface ReconcileResult {
  /** Looks at the key again after this time, even if nothing changes. */
  readonly requeueAfterMs?: Millis;
}
/** One pass over one key. It is not told what happened: it reads the present
 *  state, and does what is missing. */
export type Reconcile = (
  key: Key,
) => Process<ReconcileResult | void> | Promise<ReconcileResult | void>;

/** What every request takes. */
export interface CallOptions {
  /** How long to wait for the answer; by default 30 s, for Leases 10 s. Then
   *  the call fails with Timeout. The server may have done it all the same,
   *  so the error's `definite` is false. */
  readonly timeoutMs?: Millis;
}
/** Which objects a list, a watch or an informer is about. */
export interface ListOptions extends CallOptions {
  /** Only objects of this namespace. Absent: of all. */
  readonly namespace?: string;
  /** Only objects with such labels: 'app=web,tier in (a,b)'. */
  readonly labelSelector?: string;
  /** Only objects with such a field: 'spec.nodeName=node-1'. Each kind has
   *  few fields that can be asked for, metadata.name among them. */
  readonly fieldSelector?: string;
  /** How old the answer may be: '0' takes whatever the server has in memory,
   *  another version a state that is not older. Absent: the latest. */
  readonly resourceVersion?: string;
  /** Exact asks for the state at `resourceVersion` and no other. */
  readonly resourceVersionMatch?: 'Exact' | 'NotOlderThan';
  /** The most objects that one answer may hold; the rest comes by
   *  `continue`. */
  readonly limit?: number;
  /** The next page: the token in the `metadata.continue` of the last one. */
  readonly continue?: string;
}
/** What a watch takes beside the options of a list. */
export interface WatchOptions extends ListOptions {
  /** Asks for a BOOKMARK event once a minute, which says how far the watch
   *  has come. It is delivered with the component's next turn, and makes
   *  none by itself. */
  readonly allowWatchBookmarks?: boolean;
  /** The server ends the watch after this time. */
  readonly timeoutSeconds?: number;
  /** Called once, when the watch has ended: without an error at its time-out,
   *  else with the reason. */
  readonly onClosed?: (error: unknown) => void;
}
/** What a patch takes. */
export interface PatchOptions extends CallOptions {
  /** Changes this part, and nothing else. The last two are parts of a Pod. */
  readonly subresource?: 'status' | 'ephemeralcontainers' | 'resize';
  /** Whose change it is; server-side apply has to be told. */
  readonly fieldManager?: string;
  /** Takes fields from other managers; only for server-side apply. */
  readonly force?: boolean;
}
/** How an object is deleted. */
export interface DeleteOptions extends CallOptions {
  /** How long a Pod has for its good-bye; 0 removes the object at once.
   *  Absent: what its spec says, or 30. */
  readonly gracePeriodSeconds?: number;
  /** What becomes of the objects that it owns: they stay (Orphan), go later
   *  (Background) or go first (Foreground). */
  readonly propagationPolicy?: 'Orphan' | 'Background' | 'Foreground';
  /** Deletes only the object that you mean. If another one has its name by
   *  now, or it has changed, the call fails with Conflict. */
  readonly preconditions?: {
    readonly uid?: string;
    readonly resourceVersion?: ResourceVersion;
  };
}
/** A change without the rest of the object. `merge` holds the fields that
 *  change, and a list in it replaces the old list. `strategic` is the same,
 *  but lists of named things, such as conditions, are merged by their keys.
 *  `json` is a list of operations (RFC 6902). `apply` is server-side apply: it
 *  holds the fields that you want, makes the object if there is none, and takes
 *  back what you applied before and no longer name. */
export type Patch =
  | { readonly merge: object }
  | { readonly strategic: object }
  | { readonly json: readonly object[] }
  | { readonly apply: object };

/** A watch under way. */
export interface Watch {
  /** Ends it; nothing is delivered afterwards. */
  stop(): void;
  /** With true, changes alone no longer wake the component: they are
   *  delivered right before its next turn, whatever that is for. */
  mayWait(isSo: boolean): void;
}

/** Requests about one kind of object. `ctx.client.nodes`, `ctx.client.leases`
 *  and all others have the same as `ctx.client.pods`. Each gives a Call: wait
 *  for it with `await`. */
export interface ResourceClient<T extends ApiObject> {
  /** Reads one object. Fails with NotFound if there is none. */
  get(key: Key, options?: CallOptions): Call<T>;
  /** Reads many; they are the `items` of the answer. */
  list(options?: ListOptions): Call<List<T>>;
  /** Delivers changes as they happen, in order. Without a `resourceVersion`
   *  it begins with an ADDED for each object that is there. It closes with
   *  Expired when the server no longer remembers where it was: then list
   *  again. An informer does all this for you. */
  watch(
    options: WatchOptions,
    deliver: (batch: readonly WatchEvent<T>[]) => void,
  ): Watch;
  /** Makes a new object and gives it as it was stored. Fails with
   *  AlreadyExists, Invalid or Forbidden. */
  create(object: New<T>, options?: CallOptions): Call<T>;
  /** Replaces the object, except its status. Fails with Conflict if it has
   *  changed since you read it; an object that you send without its
   *  `resourceVersion` replaces whatever is there. Only a Lease must have
   *  one. */
  update(object: T, options?: CallOptions): Call<T>;
  /** Replaces the object's status and nothing else. Fails with Conflict as
   *  `update` does. */
  updateStatus(object: T, options?: CallOptions): Call<T>;
  /** Changes some fields, whatever else has changed meanwhile. */
  patch(key: Key, patch: Patch, options?: PatchOptions): Call<T>;
  /** Asks for the object's end. A Pod on a node is there, with a
   *  `deletionTimestamp`, until its containers have ended. */
  delete(key: Key, options?: DeleteOptions): Call<void>;
}
/** What can be asked about Pods alone. */
export interface PodClient extends ResourceClient<v1.Pod> {
  /** Gives the Pod its node, once and for all. Fails with Conflict if it has
   *  one. With `uid` it also fails so if another Pod has the name by now. */
  bind(key: Key, nodeName: NodeName, options?: { uid?: string }): Call<void>;
  /** Deletes the Pod if no disruption budget forbids it, else fails with
   *  TooManyRequests. */
  evict(key: Key, options?: DeleteOptions): Call<void>;
  /** Runs a command in a container, and answers once it has ended. */
  exec(key: Key, options: ExecOptions): Call<ExecOutcome>;
  /** Reads what a container has written. */
  log(key: Key, options?: LogOptions): Call<LogOutcome>;
}
/** Whose log is read, and how much of it. */
export interface LogOptions extends CallOptions {
  /** The container's name; not needed where there is one. */
  readonly container?: string;
  /** With true, what the container wrote before its last restart. */
  readonly previous?: boolean;
  /** Only the last so many lines. */
  readonly tailLines?: number;
  /** Only what was written in the last so many seconds. */
  readonly sinceSeconds?: number;
  /** Only what was written since: '2026-01-31T08:00:00Z'. */
  readonly sinceTime?: string;
  /** With true, each line begins with its time. */
  readonly timestamps?: boolean;
  /** At most so many bytes. */
  readonly limitBytes?: number;
  /** The `next` of the last answer: only what came after it. */
  readonly from?: number;
  /** How long to wait for more, if there is nothing yet after `from`. */
  readonly waitMs?: Millis;
}
/** What a container has written. */
export interface LogOutcome {
  readonly text: string;
  /** Where to go on reading: hand it back as `from`. */
  readonly next: number;
  /** Whether the container has ended, so that nothing follows. */
  readonly isOver: boolean;
}
/** Which command runs where. */
export interface ExecOptions extends CallOptions {
  /** The program and its arguments: `['ls', '-l']`. */
  readonly command: readonly string[];
  /** The container's name; by default the first. */
  readonly container?: string;
  /** What the program reads. */
  readonly stdin?: string;
}
/** How a command ended. */
export interface ExecOutcome {
  readonly stdout: string;
  readonly stderr: string;
  /** 0 if all went well. */
  readonly exitCode: number;
}

/** Requests to the API server, by kind. All of a component's requests carry
 *  its name. */
export interface Client {
  /** Pods can also be bound to a node and evicted, and run commands. */
  readonly pods: PodClient;
  readonly nodes: ResourceClient<v1.Node>;
  readonly namespaces: ResourceClient<v1.Namespace>;
  readonly configMaps: ResourceClient<v1.ConfigMap>;
  readonly services: ResourceClient<v1.Service>;
  readonly endpoints: ResourceClient<v1.Endpoints>;
  readonly endpointSlices: ResourceClient<discoveryv1.EndpointSlice>;
  readonly serviceAccounts: ResourceClient<v1.ServiceAccount>;
  /** Has requests of its own, so that a busy component still renews its
   *  Lease in time. */
  readonly leases: ResourceClient<coordinationv1.Lease>;
  readonly replicaSets: ResourceClient<appsv1.ReplicaSet>;
  readonly deployments: ResourceClient<appsv1.Deployment>;
  readonly priorityClasses: ResourceClient<schedulingv1.PriorityClass>;
  /** The same requests for any kind that the server knows. */
  resource<T extends ApiObject>(resource: Resource<T>): ResourceClient<T>;
  /** Sends HTTP as it is, for what the other requests cannot say. An answer
   *  with an error's code is an answer: the call does not fail. */
  request(request: HttpRequest, options?: CallOptions): Call<HttpResponse>;
  /** Writes Events, which `kubectl describe` shows. */
  readonly events: EventRecorder;
}

/** A request as HTTP has it. */
export interface HttpRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** With its query: '/api/v1/pods?limit=5'. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A JSON value, or text of another content type. */
  readonly body?: unknown;
}
/** An answer as HTTP has it. */
export interface HttpResponse {
  /** HTTP's status: 200, 404. */
  readonly code: number;
  readonly headers: Readonly<Record<string, string>>;
  /** What JSON says, or text. */
  readonly body: unknown;
}

/** A function that waits for its time. */
export interface Timer {
  /** It is not called any more. */
  cancel(): void;
}
/** How a wait counts for who watches the cluster. */
export interface WaitOptions {
  /** With true the wait is no work: a cluster counts as quiet although the
   *  component still waits. */
  readonly idle?: boolean;
}
/** Virtual time. It stands still while your code runs, and goes on while it
 *  waits; nothing here takes real seconds. */
export interface Clock {
  /** Milliseconds since the cluster began. Use it to measure: it never jumps,
   *  whatever the machine's clock does. */
  now(): Millis;
  /** The machine's date and time to the second, as objects carry it:
   *  '2026-01-31T08:00:00Z'. It may be wrong, as a real machine's may. */
  date(): string;
  /** The same with microseconds, as Leases carry it. */
  microDate(): string;
  /** Waits: `await ctx.clock.sleep(500)`. */
  sleep(ms: Millis, options?: WaitOptions): Call<void>;
  /** Calls a function once, after this time. */
  after(ms: Millis, turn: () => void, options?: WaitOptions): Timer;
  /** Calls a function again and again, first after `ms`. The next wait begins
   *  when the function has ended. */
  every(ms: Millis, turn: () => void): Timer;
}

// ---- for components that serve, or need more than a client ----------------

/** A listener's name on the network: 'kube-apiserver', 'etcd-0'. */
export type Address = string;
/** Anything JSON can say. */
export type Message = unknown;

export interface Network {
  /** One process per request; what it returns is the reply, and what it
   *  throws (an ApiError) the refusal. */
  listen(address: Address, serve: Serve): void;
  call(
    address: Address,
    request: Message,
    options?: CallOptions,
  ): Call<Message>;
  /** A request whose reply may be followed by batches pushed in order. */
  open(address: Address, request: Message, options: StreamOptions): Stream;
}
export type Serve = (
  request: Message,
  peer: Peer,
) => Process<Message> | Promise<Message>;
export interface StreamOptions extends CallOptions {
  readonly deliver: (items: readonly Message[]) => void;
  /** Once, whoever ended it: undefined if the server did so in order. */
  readonly closed?: (error: unknown) => void;
}
export interface Stream {
  /** The server's first answer; a refusal fails it, and `closed` is not
   *  called. */
  readonly opened: Call<Message>;
  close(): void;
}
/** Who sent a request; the network says so, and it cannot be forged. */
export interface Peer {
  readonly name: ComponentName;
  /** Present where the client opened a stream. */
  readonly stream?: ServerStream;
}
export interface ServerStream {
  /** Before the reply returns, batches wait for it. Order is kept. What
   *  `mayWait` wakes nobody: it is there by the client's next turn. */
  push(items: readonly Message[], mayWait?: boolean): void;
  end(error?: unknown): void;
  /** Told once when the client is gone. */
  onClosed(run: () => void): void;
}

/** Contexts of those who need more. create-cluster.ts hands these in. */
export interface ServerContext extends ComponentContext {
  readonly network: Network;
}
/** For components that run code which may be a process or a promise. */
export interface Awaiting {
  /** Begins the work at once; the Call has its outcome. */
  readonly begin: <T>(work: () => Work<T>) => Call<T>;
  /** An error in the words that the journal has for it. */
  readonly wordsOf: (error: unknown) => string;
}
/** Built-in components alone write journal entries themselves. */
export interface Recording {
  readonly record: (entry: RecordedBody) => void;
}
