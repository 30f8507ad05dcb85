// Rewrites messages to show the path given with `clusterwright run --file`. The
// sandbox always uses the exercise's standard file name, so that verdicts are
// byte-identical wherever the code came from. The user, however, needs to see
// the real path.

import type { Terminal } from './terminal.ts';

/** Returns a copy of a string or of plain data with file locations renamed. */
export type Renaming = <T>(told: T) => T;

/** Returns a function that replaces the exercise's file name `own` with
 *  `given`, for example turning 'scheduler.ts:14' into 'try/mine.ts:14'.
 *  Without `given`, the function changes nothing. */
export function renaming(own: string, given: string | undefined): Renaming {
  if (given === undefined) return (told) => told;
  const name = own.replace(/\W/g, '\\$&');
  const place = new RegExp(`^${name}$|(?<![\\w./\\\\-])${name}(?=:\\d)`, 'g');
  const renamed = (told: unknown): unknown => {
    if (typeof told === 'string') return told.replace(place, () => given);
    if (Array.isArray(told)) return told.map(renamed);
    if (typeof told !== 'object' || told === null) return told;
    return Object.fromEntries(Object.entries(told)
      .map(([key, value]) => [key, renamed(value)]));
  };
  return renamed as Renaming;
}

/** Wraps a terminal so that file locations are renamed in all output. This is
 *  for commands that print while they run. */
export function renamingOn(terminal: Terminal, renamed: Renaming): Terminal {
  return {
    ...terminal,
    say: (text) => terminal.say(renamed(text)),
    complain: (text) => terminal.complain(renamed(text)),
  };
}
