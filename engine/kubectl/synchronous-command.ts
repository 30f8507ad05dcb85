// Support for commands that finish immediately, without calling the server.

import type { Invocation, Verb } from './invocation.ts';

/** Wraps a synchronous function as a command's `run`. `tell` prints the output
 *  or throws an error. */
export function atOnce(tell: (invocation: Invocation) => void): Verb['run'] {
  // eslint-disable-next-line require-yield
  return function* run(invocation) {
    tell(invocation);
    return 0;
  };
}
