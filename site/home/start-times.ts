// The simulated time at which the home page demo opens. Traffic has been
// flowing for a while, and both nodes have just sent a heartbeat.
import type { Millis } from '../../engine/index.ts';

export const OPENS_MS: Millis = 37_000;
/** The earliest time to which the user can rewind. */
export const BEGINS_MS: Millis = OPENS_MS - 8_000;
