// What an author writes about a cluster that a page shows.
import type { Dial } from '../widgets/player/dial.ts';

export interface ClusterProps {
  /** What the run shows, as a finding. */
  title: string;
  /** Name of a scenario in the scenarios/ of any part of content/. */
  scenario: string;
  /** Lanes in order; a prefix stands for all with it. */
  lanes?: readonly string[];
  /** Topics left out, beside those that players leave out anyway. */
  hide?: readonly string[];
  /** A text in the event before which it waits at first. */
  pauseAt?: string;
  /** Seconds of virtual time to leave out at the beginning. */
  from?: number;
  /** Seconds of virtual time after which the rest is left out. */
  to?: number;
  /** Seconds: longer quiet stretches are folded; by default 1.5. */
  foldAfter?: number;
  /** Whether the table begins with the renewals of Leases in it. */
  heartbeats?: boolean;
  /** Objects in the picture of the cluster; 'pod/web' includes all whose names
   *  begin so. By default all that the cluster does not create by itself. */
  board?: readonly string[];
  /** Offers a number of the scenario to the reader. */
  dial?: Dial;
  /** A recording of the same on a real cluster. */
  recording?: string;
}
