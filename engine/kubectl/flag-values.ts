// Parses typed flag values: numbers, durations, lists and key=value pairs.
// Upstream: spf13/pflag. The messages for invalid numbers match kubectl's, but
// list values cannot be quoted.

import { parseDuration } from '../machinery/api/duration.ts';
import type { Millis } from '../machinery/api/meta.ts';
import { flagOf } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { UsageError } from './errors.ts';

/** Parses an integer flag. `letter` is its short form, which error messages
 *  include: '-r, --replicas'. */
export function wholeNumber(
  args: Arguments,
  flag: string,
  byDefault: number,
  letter?: string,
): number {
  const text = flagOf(args, flag);
  if (text === undefined) return byDefault;
  if (/^[+-]?\d+$/.test(text)) return Number(text);
  const name = letter === undefined ? `--${flag}` : `-${letter}, --${flag}`;
  throw new UsageError(`invalid argument "${text}" for "${name}" flag: `
    + `strconv.ParseInt: parsing "${text}": invalid syntax`);
}

/** Parses a duration flag, such as '30s' or '5m', into milliseconds. */
export function durationIn(
  args: Arguments,
  flag: string,
  byDefault: Millis,
): Millis {
  const text = flagOf(args, flag);
  if (text === undefined) return byDefault;
  const ms = parseDuration(text);
  if (ms !== undefined) return ms;
  const why = /^[+-]?[\d.]+$/.test(text) ? 'missing unit in duration'
    : 'invalid duration';
  throw new UsageError(`invalid argument "${text}" for "--${flag}" flag: time: `
    + `${why} "${text}"`);
}

/** Reads a flag that may be repeated and may hold comma-separated values. For
 *  example, `--verb=get,list --verb=watch` gives three values. */
export function listOf(args: Arguments, flag: string): readonly string[] {
  return (args.flags.get(flag) ?? []).flatMap((text) =>
    (text === '' ? [] : text.split(',')));
}

/** Returns all values of a repeatable flag, without splitting at commas. */
export function repeated(args: Arguments, flag: string): readonly string[] {
  return args.flags.get(flag) ?? [];
}

/** Throws a UsageError unless the command line has all of these flags. */
export function required(args: Arguments, ...flags: readonly string[]): void {
  const missing = flags.filter((flag) => !args.flags.has(flag)).sort()
    .map((flag) => `"${flag}"`);
  if (missing.length === 0) return;
  throw new UsageError(`required flag(s) ${missing.join(', ')} not set`);
}

/** Parses an IntOrString: '8080' becomes a number, and 'http' stays a
 *  string. */
export function intOrString(text: string): number | string {
  return /^\d+$/.test(text) ? Number(text) : text;
}

/** Parses labels such as 'app=web,tier=front'. */
export function labelsIn(
  text: string,
): Readonly<Record<string, string>> {
  return Object.fromEntries(text.split(',').map((pair) => {
    const [key = '', value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0) {
      throw new UsageError(`unexpected label spec: ${pair}`);
    }
    if (key === '') throw new UsageError('unexpected empty label key');
    return [key, value];
  })) as Record<string, string>;
}
