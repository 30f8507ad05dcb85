// Messages between the home page and its worker.
import type { Millis } from '../../engine/index.ts';
import type { RunHistory } from '../run-history/format.ts';

/** One click on a node's power switch in the home page demo. */
export interface Press {
  readonly at: Millis;
  /** The scenario command, such as 'crash node-2' or 'start node-2'. */
  readonly text: string;
}

export interface RunRequest {
  /** The request ID, echoed in every response about this run. */
  readonly id: number;
  readonly presses: readonly Press[];
  /** The simulated times at which the worker sends back its results so far. */
  readonly until: readonly Millis[];
}

export type RunResponse =
  | {
    readonly id: number; readonly film: RunHistory; readonly isWhole: boolean;
  }
  | { readonly id: number; readonly failed: string };
