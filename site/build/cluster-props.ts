// The props that a lesson author passes to a component that shows a cluster.
import type { Dial } from '../widgets/player/parameter-slider.ts';

export interface ClusterProps {
  /** A title that states what the run demonstrates. */
  title: string;
  /** The name of a scenario in any scenarios/ folder under content/. */
  scenario: string;
  /** The timeline lanes to show, in order. A prefix selects all matching
   *  lanes. */
  lanes?: readonly string[];
  /** Event topics to hide, in addition to those that the player always
   *  hides. */
  hide?: readonly string[];
  /** The player initially pauses before the event that contains this text. */
  pauseAt?: string;
  /** Seconds of virtual time to leave out at the beginning. */
  from?: number;
  /** Seconds of virtual time after which the rest is left out. */
  to?: number;
  /** Idle periods longer than this many seconds are collapsed. Defaults to
   *  1.5. */
  foldAfter?: number;
  /** Whether the event table initially includes Lease renewals. */
  heartbeats?: boolean;
  /** Name prefixes of the objects in the cluster diagram, such as 'pod/web'.
   *  The default is every object that the cluster does not create by itself. */
  board?: readonly string[];
  /** A control that lets the reader change one number in the scenario. */
  dial?: Dial;
  /** The name of a recording of the same scenario on a real cluster. */
  recording?: string;
}
