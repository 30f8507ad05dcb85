// Parent commands that only group subcommands, such as `set` in `kubectl set
// image`.
// Upstream: kubectl/pkg/cmd/util DefaultSubCommandRun. The messages match
// kubectl's.

import type { Process } from '../kernel/process.ts';
import { misuse } from './errors.ts';
import { helpOf } from './help.ts';
import type { Invocation, Verb, Verbs } from './invocation.ts';

/** Builds a parent command. `name` is its full path, such as 'set' or 'create
 *  secret'. */
export function family(
  name: string,
  about: string,
  members: Verbs,
  examples: readonly string[] = [],
): Verb {
  const verb: Verb = {
    about, usage: 'COMMAND', flags: {}, members, examples,
    // eslint-disable-next-line require-yield -- `run` must be a generator
    *run({ args, complain }: Invocation): Process<number> {
      const { words } = args;
      if (words.length > 0) {
        throw misuse(name, `unknown command "${words.join(' ')}"`);
      }
      helpOf(name, verb).forEach(complain);
      return 1;
    },
  };
  return verb;
}
