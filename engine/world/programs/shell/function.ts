// Calls a shell function. Upstream: busybox, shell/ash.c (evalfun).

import type { Process } from '../../../kernel/process.ts';
import type { Streams } from '../program.ts';
import { ExitRequest } from '../task.ts';
import { ReturnRequest } from './control-flow.ts';
import type { Shell } from './shell.ts';
import type { Node } from './tree.ts';

/** The maximum call depth. Beyond it, the shell crashes, like a real one on
 *  stack overflow. */
const CALLS_MAX = 200;
const CRASHED = 139;

/** Runs a function with its own positional arguments, and restores any `local`
 *  variables afterward. */
export function* callFunction(
  shell: Shell,
  body: Node,
  args: readonly string[],
  streams: Streams,
): Process<number> {
  const { positional, hidden } = shell;
  if (shell.callDepth >= CALLS_MAX) throw new ExitRequest(CRASHED);
  shell.callDepth += 1;
  const own = new Map<string, string | undefined>();
  shell.positional = [positional[0]!, ...args.slice(1)];
  shell.hidden = own;
  try {
    return yield* shell.run(body, streams);
  } catch (error) {
    if (!(error instanceof ReturnRequest)) throw error;
    return error.status;
  } finally {
    shell.callDepth -= 1;
    shell.positional = positional;
    shell.hidden = hidden;
    for (const [name, value] of own) {
      if (value === undefined) shell.variables.delete(name);
      else shell.variables.set(name, value);
    }
  }
}
