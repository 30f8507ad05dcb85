// Shows the path given with --file in messages. The sandbox always uses the
// exercise's standard file name, so that verdicts are byte-identical wherever
// the code came from, but the user needs the real path.

import type { Terminal } from './terminal.ts';

/** Returns a copy of a string or of plain data with file locations renamed. */
export type Renaming = <T>(told: T) => T;

/** Returns a renaming from the exercise's file `own` to `given`, such as
 *  'scheduler.ts:14' to 'try/mine.ts:14'. Without `given`, it changes
 *  nothing. */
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

/** Wraps a terminal to rename all output, for commands that print as they
 *  go. */
export function renamingOn(terminal: Terminal, renamed: Renaming): Terminal {
  return {
    ...terminal,
    say: (text) => terminal.say(renamed(text)),
    complain: (text) => terminal.complain(renamed(text)),
  };
}
