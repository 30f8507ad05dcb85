// What the page of a cluster and its worker say to each other.
import type { Census } from '../../grader/scenario/index.ts';
import type { Program } from '../../grader/sandbox/sandbox.ts';
import type { FigureData } from '../widgets/figure/figure.ts';
import type { Followed, Wanted } from '../widgets/requests/request-log.ts';
import type { WhyMatrix } from '../widgets/why-this-node/drawing.ts';
import type { Completions } from './completions.ts';
import type { Done } from './playing.ts';
import type { Told } from './told.ts';
import type { Deed } from './story.ts';

/** A learner's own component, by the file that a story's `use` names. */
export type Components = Readonly<Record<string, Program>>;

export type ToCluster =
  /** Begins a story and shows it at this moment. */
  | {
    readonly kind: 'open';
    readonly text: string;
    readonly at: number;
    readonly isPlaying: boolean;
    readonly components: Components;
  }
  | {
    readonly kind: 'enter';
    /** Comes back with `entered`. */
    readonly id: number;
    readonly text: string;
    readonly input: string;
  }
  | { readonly kind: 'play'; readonly speed: number }
  | { readonly kind: 'pause' }
  | { readonly kind: 'go'; readonly to: number }
  /** To the next moment at which something happens, or the one before. */
  | { readonly kind: 'step'; readonly by: 1 | -1 }
  | { readonly kind: 'forget-later' }
  | {
    readonly kind: 'complete';
    readonly id: number;
    /** Up to the cursor. */
    readonly line: string;
    /** Names of the files that were dropped in. */
    readonly files: readonly string[];
  }
  | { readonly kind: 'ask-story'; readonly id: number }
  | { readonly kind: 'ask-journal'; readonly id: number }
  /** Asks about a scheduler's decision, by its entry in the journal. */
  | { readonly kind: 'ask-why'; readonly id: number; readonly index: number }
  /** Asks for the way of a request that has ended by the moment shown. */
  | {
    readonly kind: 'ask-request';
    readonly id: number;
    readonly wanted: Wanted;
  }
  /** A frame that was asked for; the port leads into it. */
  | { readonly kind: 'frame'; readonly id: number };

/** Changes since the last message. Absent fields are as before. */
export interface Shown {
  readonly at: number;
  /** The cluster's own time, which may be later than the moment shown. */
  readonly end: number;
  readonly isPlaying: boolean;
  readonly census?: Census;
  /** Picture of the last thing that happened, and of what there is. */
  readonly figure?: FigureData;
  /** Commands that were done, then those still to come. */
  readonly deeds?: readonly (Done | Deed)[];
  /** Lines that come after the first `after` ones. */
  readonly told?: { readonly after: number; readonly lines: readonly Told[] };
}

export type FromCluster =
  | ({ readonly kind: 'shown' } & Shown)
  | {
    readonly kind: 'entered';
    readonly id: number;
    /** Why nothing was done. */
    readonly problem?: string;
    /** The line that may have been meant instead. */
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
  /** Answers with nothing where nothing was decided. */
  | {
    readonly kind: 'why';
    readonly id: number;
    readonly matrix?: WhyMatrix;
  }
  | {
    readonly kind: 'request';
    readonly id: number;
    readonly followed?: Followed;
  }
  /** The cluster cannot go on. */
  | { readonly kind: 'failed'; readonly message: string }
  | { readonly kind: 'open-frame'; readonly id: number }
  | { readonly kind: 'close-frame'; readonly id: number };
