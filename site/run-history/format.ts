// The data format of the cluster diagram. A RunHistory describes a simulation
// run in plain JSON, so it can come from the build, a web worker or a grading
// result. from-journal.ts builds a RunHistory from the simulation's event log,
// and reader.ts looks up the state at a given time.
import type { Fill, Millis } from '../../engine/index.ts';

export interface NodeThing {
  readonly kind: 'node';
  readonly zone?: string;
  /** The node's allocatable resources: CPUs, GiB of memory, and number of
   *  Pods. */
  readonly cpu: number;
  readonly memory: number;
  readonly pods: number;
  /** Status of the Ready condition; absent before the node has one. */
  readonly ready?: 'True' | 'False' | 'Unknown';
  /** The node's taints in short form, such as 'unreachable:NoExecute'. */
  readonly taints: readonly string[];
}

export interface PodThing {
  readonly kind: 'pod';
  /** The Pod's node. Absent until the Pod is scheduled. */
  readonly node?: string;
  readonly fill: Fill;
  /** The Pod's status label, such as 'Ready' or 'CrashLoopBackOff'. */
  readonly word: string;
  readonly restarts: number;
  /** The Pod's resource requests, in CPUs and GiB of memory. */
  readonly cpu: number;
  readonly memory: number;
  /** The scheduler's message about why the Pod is unschedulable. */
  readonly why?: string;
}

export interface ServiceThing {
  readonly kind: 'service';
  /** The cluster IP and first port, such as '10.96.14.2:80'. */
  readonly address: string;
}

/** One EndpointSlice of a Service. */
export interface SliceThing {
  readonly kind: 'slice';
  /** The Service that owns the slice, such as 'service/web'. */
  readonly service: string;
  readonly ends: readonly {
    readonly ip: string;
    /** The endpoint's target Pod, such as 'pod/web-1'. */
    readonly pod?: string;
    readonly node?: string;
    readonly isReady: boolean;
  }[];
}

/** A machine or component that a scenario has taken down, or a machine whose
 *  clock the scenario has skewed. */
export interface DownThing {
  readonly kind: 'down';
  /** The kind of fault, such as 'crash', 'pause', 'partition' or 'skew'. */
  readonly what: string;
  readonly since: Millis;
}

export type FilmItem =
  NodeThing | PodThing | ServiceThing | SliceThing | DownThing;

/** Sets an object's state from time t on, or removes the object if the state is
 *  null. Names include the kind: 'node/node-1', 'pod/web',
 *  'down/kubelet/node-1', 'skew/node-1'. */
export type Change =
  readonly [t: Millis, name: string, thing: FilmItem | null];

/** One user request: when it was sent, when it finished, the last Pod that it
 *  was routed to ('' for none), and whether it succeeded (1) or failed (0). */
export type UserRequest =
  readonly [sent: Millis, over: Millis, pod: string, isAnswered: 0 | 1];

/** A group of simulated users who send requests to one Service. */
export interface Users {
  /** The name of this group of users, such as 'passengers'. */
  readonly name: string;
  /** The target Service, such as 'service/web'. */
  readonly service: string;
  /** The requests that these users sent, sorted by send time. */
  readonly asks: readonly UserRequest[];
}

export interface RunHistory {
  readonly from: Millis;
  readonly to: Millis;
  /** All object changes, sorted by time. */
  readonly changes: readonly Change[];
  /** Times at which Lease renewals were stored, by node. */
  readonly beats: Readonly<Record<string, readonly Millis[]>>;
  readonly users: readonly Users[];
}
