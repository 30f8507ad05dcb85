// Contract of the figure: a run as a story, in plain JSON, so that the build, a
// worker or a verdict can make it. Above the counter stands who works, on it
// lies what is written, and the rooms below hold what there is. figure-of.ts
// makes it from a journal; scene.ts says what there is at a step.
import type { Millis } from '../../../engine/index.ts';
import type { ContainerKind, ContainerState } from '../../art/containers.ts';
import type { Strips } from '../requests/strips.ts';

/** One field of a card: its label, and what is written there. */
export type Written = readonly [label: string, value: string];

/** Card with what is written about one object. */
export interface Card {
  readonly kind: 'card';
  /** 'pods', 'nodes', 'deployments.apps' */
  readonly resource: string;
  readonly fields: readonly Written[];
  /** Node of the Pod, or the machine that a Node object is about. */
  readonly node?: string;
  /** Set if it needs a node, and has none. */
  readonly isWaiting?: true;
  /** Set for a state that somebody has to look after. */
  readonly isTrouble?: true;
}

/** Machine, as it is. */
export interface Room {
  readonly kind: 'room';
  readonly zone?: string;
  /** Time since which it has no power. */
  readonly darkSince?: Millis;
  /** Set if its provider has switched it off, or has it no more. */
  readonly fate?: 'stopped' | 'gone';
  /** Set while nothing that it says arrives. */
  readonly isCutOff?: true;
  readonly kubelet: 'works' | 'crashed' | 'paused';
}

export interface Container {
  readonly name: string;
  readonly kind: ContainerKind;
  readonly state: ContainerState;
  /** Begin and end of what takes time: an image, or a wait. The end may lie
   *  after the run. */
  readonly from?: Millis;
  readonly until?: Millis;
  /** Waits between each failure and the next start, in ms; the present one is
   *  the last. */
  readonly waits?: readonly Millis[];
}

/** Pod on a machine: what runs there, whatever is written about it. */
export interface MachinePod {
  readonly kind: 'pod';
  readonly node: string;
  /** 'web', 'ferry/web' */
  readonly name: string;
  readonly containers: readonly Container[];
  /** Set if no Pod is written for it any more, or one of another machine. */
  readonly isOrphan?: true;
}

/** Component that does not work: above the counter, or beside a kubelet. */
export interface Absent {
  readonly kind: 'absent';
  readonly why: 'crashed' | 'paused' | 'cut off' | 'has no leader';
}

/** Replica on a machine of the control plane, named 'seat/etcd/cp-1'. */
export interface Seat {
  readonly kind: 'seat';
  readonly slot: string;
  readonly machine: string;
  /** 'follows', 'is down' */
  readonly says: string;
  /** Set while it believes that it leads. */
  readonly isLeading?: true;
  /** Set while it is down, frozen or cut off. */
  readonly isAway?: true;
  readonly isTrouble?: true;
  readonly log?: readonly [term: number, lastIndex: number, commit: number];
}

/** Load balancer that a provider keeps for a Service. */
export interface Balancer {
  readonly service: string;
  readonly address: string;
  /** Nodes that have failed its health checks. */
  readonly avoids: readonly string[];
}

/** Provider of a cluster's machines, named 'cloud'. */
export interface Provider {
  readonly kind: 'provider';
  readonly name: string;
  readonly balancers: readonly Balancer[];
}

export type Thing = Card | Room | MachinePod | Absent | Seat | Provider;

/** Way of what travels at a step. 'alone': nothing does. 'asks' and
 *  'unanswered' lead to the provider, all others to the counter. */
export type Travel =
  | 'writes' | 'hears' | 'refused' | 'times out' | 'lost' | 'alone' | 'fault'
  | 'asks' | 'unanswered';

/** Right after one event. */
export interface Step {
  /** Index of the journal's entry. */
  readonly index: number;
  readonly t: Millis;
  /** One sentence; what stands between asterisks is a name. */
  readonly says: string;
  /** One line more: why, or who is next. */
  readonly because?: string;
  readonly travel: Travel;
  /** Component that acts or hears: 'kube-scheduler', 'kubelet/node-1'. */
  readonly who: string;
  /** Words on the sheet of paper: 'shop goes to node-1'. */
  readonly sheet?: string;
  /** Words for what the person does: 'has chosen a node'. */
  readonly doing: string;
  /** Set if it tells of one request, whose way can be followed. */
  readonly isRequest?: true;
}

/** Words for a step, and the way of what travels. */
export type Telling =
  Pick<Step, 'says' | 'because' | 'sheet' | 'doing' | 'travel'>;

/** Change of a thing: from a step on it is this, or gone. Cards are named by
 *  their objects, 'pod/web'; others 'room/node-1', 'on/node-1/UID' and
 *  'absent/kube-scheduler'. */
export type Change =
  readonly [step: number, name: string, thing: Thing | null];

/** Takes note that a thing is this from now on, or gone. */
export type Put = (name: string, thing: Thing | null) => void;

/** Request of the app's users: when it was sent and when it was over, the
 *  machine that it went to ('' for none), and 1 if it was answered. With a
 *  count it stands for so many that fared alike within a second. */
export type Ask = readonly [
  sent: Millis, over: Millis, node: string, isAnswered: 0 | 1, count?: number,
];

/** Stretch of the story: its first step, and its name on the track. */
export type Stretch = readonly [step: number, name: string];

export interface FigureData {
  /** Components above the counter, in this order. */
  readonly people: readonly string[];
  /** Component of the learner. */
  readonly yours?: string;
  readonly steps: readonly Step[];
  /** Sorted by step; what was there before has step 0. */
  readonly changes: readonly Change[];
  readonly stretches: readonly Stretch[];
  /** Sorted by the time of sending; absent where nobody asks. */
  readonly asks?: readonly Ask[];
  /** Requests of each client until now, in a run that goes on. */
  readonly strips?: Strips;
}
