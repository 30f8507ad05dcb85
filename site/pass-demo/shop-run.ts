// Contract of a run in the ferry shop: plain data that a worker makes and the
// page draws.
import type { Millis } from '../../engine/index.ts';
import type { Deed } from '../../grader/shop/index.ts';
import type { ContainerKind, ContainerState } from '../art/containers.ts';
import type { Film } from '../board/film.ts';

export interface ContainerShown {
  /** 'pod/tickets-c' */
  readonly pod: string;
  readonly name: string;
  readonly kind: ContainerKind;
  /** States by the time from which each holds. */
  readonly changes: (readonly [t: Millis, state: ContainerState])[];
}

export interface Done {
  readonly deed: Deed;
  readonly at: Millis;
  /** Time since that which it was done about. */
  readonly after: Millis;
  /** 'pod/tickets-c', 'node/node-2' */
  readonly object: string;
  readonly isYours: boolean;
}

export interface ShopRun {
  /** 'kubelet' */
  readonly name: string;
  /** Tells what it did, with blanks that the run fills. */
  readonly says: string;
  /** 'kubelet/node-2' */
  readonly yours: string;
  /** Time at which the picture begins. */
  readonly from: Millis;
  readonly film: Film;
  readonly done: readonly Done[];
  /** Filled only where the component is a kubelet. */
  readonly containers: readonly ContainerShown[];
  /** Fragment that opens the run's end on /cluster/. */
  readonly hash: string;
}
