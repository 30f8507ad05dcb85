// Lists of pending calls, which the simulation kernel keeps to enforce
// timeouts.

import type { HostCall } from './host-call.ts';

/** Calls that share the same timeout duration, earliest deadline first. */
export interface PendingCalls {
  calls: HostCall[];
  /** How many calls were still unanswered when the list was last compacted. */
  open: number;
}

const WAITING_MIN = 64;

/** Adds a call, and removes answered calls from the list once they outnumber
 *  the pending ones. Otherwise each call would stay in memory until its
 *  deadline. */
export function addWaiting(waiting: PendingCalls, call: HostCall): void {
  if (waiting.calls.length > 2 * waiting.open + WAITING_MIN) {
    waiting.calls = waiting.calls.filter(({ isSettled }) => !isSettled);
    waiting.open = waiting.calls.length;
  }
  waiting.calls.push(call);
}
