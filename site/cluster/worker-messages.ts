// The messages between the cluster page and its web worker.
import type { Census } from '../../grader/scenario/index.ts';
import type { Program } from '../../grader/sandbox/sandbox.ts';
import type { FigureData } from '../widgets/figure/figure-data.ts';
import type { TracedRequest, RequestQuery }
  from '../widgets/request-tracing/request-log.ts';
import type { WhyMatrix } from '../widgets/why-this-node/score-table-view.ts';
import type { Completions } from './completions.ts';
import type { CommandResult } from './script-runner.ts';
import type { LogLine } from './event-log.ts';
import type { Command } from './session-script.ts';

/** The learner's compiled components, keyed by the `file` option of the session
 *  script's `use` lines. */
export type Components = Readonly<Record<string, Program>>;

export type ToCluster =
  /** Starts the session script `text` and runs it up to the time `at`. */
  | {
    readonly kind: 'open';
    readonly text: string;
    readonly at: number;
    readonly isPlaying: boolean;
    readonly components: Components;
  }
  | {
    readonly kind: 'enter';
    /** The request ID, echoed in the `entered` response. */
    readonly id: number;
    readonly text: string;
    readonly input: string;
  }
  | { readonly kind: 'play'; readonly speed: number }
  | { readonly kind: 'pause' }
  | { readonly kind: 'go'; readonly to: number }
  /** Steps to the next or previous event. */
  | { readonly kind: 'step'; readonly by: 1 | -1 }
  | { readonly kind: 'forget-later' }
  | {
    readonly kind: 'complete';
    readonly id: number;
    /** The command line to complete, up to the cursor. */
    readonly line: string;
    /** The names of the files that the user has dropped onto the page. */
    readonly files: readonly string[];
  }
  | { readonly kind: 'ask-story'; readonly id: number }
  | { readonly kind: 'ask-journal'; readonly id: number }
  /** Requests the details of a scheduling decision. `index` is the decision's
   *  position in the simulation's event log. */
  | { readonly kind: 'ask-why'; readonly id: number; readonly index: number }
  /** Requests the route of a request that had finished by the displayed
   *  time. */
  | {
    readonly kind: 'ask-request';
    readonly id: number;
    readonly wanted: RequestQuery;
  }
  /** The page's reply to the worker's `open-frame` message. It transfers a port
   *  to the new sandbox iframe, in which learner code runs. */
  | { readonly kind: 'frame'; readonly id: number };

/** A display update from the worker. Absent fields are unchanged. */
export interface PageUpdate {
  readonly at: number;
  /** How far the simulation has run, which may be later than the displayed
   *  time. */
  readonly end: number;
  readonly isPlaying: boolean;
  readonly census?: Census;
  /** Data for the diagram: the current objects and the latest event. */
  readonly figure?: FigureData;
  /** The commands that have run, followed by those still scheduled. */
  readonly deeds?: readonly (CommandResult | Command)[];
  /** New event log lines. `after` is the number of existing lines that precede
   *  them. */
  readonly told?: {
    readonly after: number; readonly lines: readonly LogLine[];
  };
}

export type FromCluster =
  | ({ readonly kind: 'shown' } & PageUpdate)
  | {
    readonly kind: 'entered';
    readonly id: number;
    /** The reason that the command was rejected. */
    readonly problem?: string;
    /** A "did you mean" suggestion for the command. */
    readonly meant?: string;
  }
  | {
    readonly kind: 'completed';
    readonly id: number;
    readonly completions: Completions;
  }
  | {
    readonly kind: 'story';
    readonly id: number;
    readonly text: string;
    readonly at: number;
  }
  | { readonly kind: 'journal'; readonly id: number; readonly blob: Blob }
  /** The reply to `ask-why`. `matrix` is absent if the event was not a
   *  scheduling decision. */
  | {
    readonly kind: 'why';
    readonly id: number;
    readonly matrix?: WhyMatrix;
  }
  | {
    readonly kind: 'request';
    readonly id: number;
    readonly followed?: TracedRequest;
  }
  /** The simulation has failed and cannot continue. */
  | { readonly kind: 'failed'; readonly message: string }
  | { readonly kind: 'open-frame'; readonly id: number }
  | { readonly kind: 'close-frame'; readonly id: number };
