// The props that a lesson author passes to a component that shows a cluster.
import type { Dial } from '../widgets/player/parameter-slider.ts';

export interface ClusterProps {
  /** A title that states what the run demonstrates. */
  title: string;
  /** The name of a scenario in any scenarios/ folder under content/. */
  scenario: string;
  /** The lanes to show in the event timeline, in order. A prefix selects every
   *  lane whose name starts with it. */
  lanes?: readonly string[];
  /** Event topics to hide, in addition to those that the timeline player always
   *  hides. */
  hide?: readonly string[];
  /** The player initially pauses before the event that contains this text. */
  pauseAt?: string;
  /** The simulated time, in seconds, before which events are left out. */
  from?: number;
  /** The simulated time, in seconds, after which events are left out. */
  to?: number;
  /** Idle periods longer than this many seconds are collapsed. Defaults to
   *  1.5. */
  foldAfter?: number;
  /** Whether the event table initially includes Lease renewals. */
  heartbeats?: boolean;
  /** Name prefixes that select the objects in the cluster diagram, such as
   *  'pod/web'. By default, the diagram shows every object except those that
   *  the cluster creates by itself. */
  board?: readonly string[];
  /** A control that lets the reader change one number in the scenario. */
  dial?: Dial;
  /** The name of a recording of the same scenario on a real cluster. */
  recording?: string;
}
