// Shared code for the `kubectl config` subcommands. They read and change the
// in-memory kubeconfig and never call the server.
// Upstream: kubectl/pkg/cmd/config.

import { atOnce } from '../synchronous-command.ts';
import { UsageError } from '../errors.ts';
import type { Flags, Invocation, Verb } from '../invocation.ts';
import type { Entry } from '../kubeconfig.ts';

export function member(
  about: string,
  usage: string,
  tell: (invocation: Invocation) => void,
  flags: Flags = {},
): Verb {
  return { about, usage, flags, run: atOnce(tell) };
}

/** Returns the arguments. Throws a UsageError unless there are `count`. */
export function exactly(
  count: number,
  words: readonly string[],
): readonly string[] {
  if (words.length === count) return words;
  throw new UsageError(`Unexpected args: [${words.join(' ')}]`);
}

export function entryIn(
  section: ReadonlyMap<string, Entry>,
  name: string,
  problem: string,
): Entry {
  const entry = section.get(name);
  if (entry !== undefined) return entry;
  throw new UsageError(problem);
}
