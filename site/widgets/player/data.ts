// What a player shows: one run as lanes, and beside it what a real cluster
// did. Plain JSON, so that the build, a worker or a verdict can make it.
import type { MarkedLanes } from '../../../engine/index.ts';
import type { FigureData } from '../figure/figure-data.ts';
import type { LessonRun } from '../../client/lesson-run.ts';
import type { Strips } from '../request-tracing/traffic-strips.ts';
import type { WhyMatrix } from '../why-this-node/score-table-view.ts';

export type {
  Fill, Fold, Lane, LaneEvent, LanesData, MarkedLanes, ObjectBar,
} from '../../../engine/index.ts';

/** A step of a recording, aligned with the run by step and not by time. */
export interface RecordedStep {
  /** Milliseconds since the recording's first step. */
  readonly t: number;
  /** 'bound', 'pulled' … */
  readonly label: string;
  /** When the run took it; absent where the run has no such step. */
  readonly at?: number;
}

export interface Recorded {
  /** 'k8s 1.36.2' */
  readonly version: string;
  readonly steps: readonly RecordedStep[];
  /** One sentence: what differs. */
  readonly note: string;
  readonly differences: readonly string[];
}

/** How the app's users fare. */
export interface Traffic {
  readonly strips: Strips;
  /** Words for each fold; '' where nobody asks. */
  readonly inFold: readonly string[];
}

export interface PlayerData extends MarkedLanes {
  /** Story of the run, a step for each event. */
  readonly figure: FigureData;
  /** Story of the reference in the same trial. */
  readonly beside?: FigureData;
  readonly traffic?: Traffic;
  /** Tables of a scheduler's decisions, by the step at which each is told. */
  readonly why?: Readonly<Record<number, WhyMatrix>>;
  /** Whether the table begins with the renewals of Leases in it. */
  readonly heartbeats?: boolean;
  readonly recorded?: Recorded;
  /** Index of the event at which it waits at first; else the first. */
  readonly pauseAt?: number;
  /** What it takes to run it again with another seed. */
  readonly again?: LessonRun;
}
