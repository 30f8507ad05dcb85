// Warnings about deprecated flags and flag values.
// Upstream: pflag's deprecation, GetDryRunStrategy of pkg/cmd/util and
// parseCascadingFlag of pkg/cmd/delete. The messages match kubectl's.

import type { Clock } from '../machinery/contract/component.ts';
import type { Arguments } from './arguments.ts';
import type { Verb } from './invocation.ts';
import { klogHead } from './request-log.ts';

/** Returns a warning for each deprecated flag or value on the command line. */
export function warningsOfOld(
  { flags }: Verb,
  args: Arguments,
  clock: Clock,
): readonly string[] {
  return Object.entries(flags).flatMap(([name, flag]) => {
    const value = args.flags.get(name)?.at(-1);
    const { bare, deprecated, older = {} } = flag;
    if (value === undefined) return [];
    if (deprecated !== undefined) {
      return `Flag --${name} has been deprecated, ${deprecated}`;
    }
    if (!Object.hasOwn(older, value)) return [];
    const head = name === 'cascade'
      ? 'warning:' : klogHead(clock, 'W', 'helpers.go:719');
    const written = value === bare ? ' is deprecated'
      : `=${value} is deprecated (boolean value)`;
    return `${head} --${name}${written} and can be replaced with --${name}=${
      older[value]}.`;
  });
}
