// Compares the user-visible cluster state of two runs. Brief differences are
// ignored, because one answer may just be faster. Only differences that persist
// or remain at the end are reported.

import type { Outcome, Version } from './outcome.ts';

export interface Difference {
  /** The key in `Outcome.courses` of the object or process that differs. */
  readonly name: string;
  /** The start and end, in seconds, of the longest interval in which the runs
   *  differ. */
  readonly from: number;
  readonly to: number;
  readonly isAtEnd: boolean;
  /** The path of the first differing field. Empty if one run lacks the
   *  object. */
  readonly path: readonly string[];
}

/** Two runs count as equal if they differ for fewer than this many seconds. */
export const MOMENT = 3;

/** Compares the cluster state of two runs. Returns the differences that last at
 *  least MOMENT seconds or until the end, earliest first. `a` is the reference,
 *  and extra Events in `b` are allowed. */
export function compare(a: Outcome, b: Outcome): readonly Difference[] {
  const end = Math.min(a.endedAt, b.endedAt);
  const names = new Set([...a.courses.keys(), ...b.courses.keys()]);
  return [...names].flatMap((name): Difference[] => {
    const [one, other] = [a, b].map(({ courses }) => courses.get(name) ?? []);
    const stretch = longest(stretches(one!, other!, end));
    if (stretch === undefined || isMereTalk(name, stretch)) return [];
    const { texts, ...times } = stretch;
    return times.isAtEnd || times.to - times.from >= MOMENT
      ? [{ name, ...times, path: firstPath(...texts) }] : [];
  }).sort((x, y) => x.from - y.from);
}

/** Whether the difference is only that an Event came late, or that the
 *  reference run has no such Event. */
function isMereTalk(name: string, { texts, isAtEnd }: Stretch): boolean {
  return name.startsWith('event ') && (!isAtEnd || texts[0] === '');
}

interface Stretch extends Pick<Difference, 'from' | 'to' | 'isAtEnd'> {
  /** The object's JSON in each of the two compared runs, at the start of the
   *  interval in which they differ. */
  readonly texts: readonly [string, string];
}

function stretches(
  a: readonly Version[], b: readonly Version[], end: number,
): readonly Stretch[] {
  const found: Stretch[] = [];
  let since: Pick<Stretch, 'from' | 'texts'> | undefined;
  for (const at of timesOf(a, b)) {
    if (at > end) break;
    const texts = [textAt(a, at), textAt(b, at)] as const;
    if (texts[0] !== texts[1]) since ??= { from: at, texts };
    else if (since !== undefined) {
      found.push({ ...since, to: at, isAtEnd: false });
      since = undefined;
    }
  }
  return since === undefined ? found
    : [...found, { ...since, to: end, isAtEnd: true }];
}

/** Returns the longest interval. One that lasts to the end always wins. */
function longest(all: readonly Stretch[]): Stretch | undefined {
  const lengthOf = ({ from, to, isAtEnd }: Stretch): number =>
    (isAtEnd ? Infinity : to - from);
  return [...all].sort((a, b) => lengthOf(b) - lengthOf(a))[0];
}

function timesOf(a: readonly Version[], b: readonly Version[]): number[] {
  return [...new Set([...a, ...b].map(({ at }) => at))].sort((x, y) => x - y);
}

function textAt(versions: readonly Version[], at: number): string {
  return versions.findLast((version) => version.at <= at)?.text ?? '';
}

function firstPath(a: string, b: string): readonly string[] {
  if (a === '' || b === '') return [];
  const walk = (x: unknown, y: unknown): readonly string[] => {
    if (!isObject(x) || !isObject(y)) return [];
    const names = new Set([...Object.keys(x), ...Object.keys(y)]);
    const name = [...names].find((each) =>
      JSON.stringify(x[each]) !== JSON.stringify(y[each]));
    return name === undefined ? [] : [name, ...walk(x[name], y[name])];
  };
  return walk(JSON.parse(a), JSON.parse(b));
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return value !== null && typeof value === 'object';
}

/** Lists the values of the differing field in the runs `a` and `b`, with a row
 *  for each time at which it changed. Values are JSON, or undefined if
 *  absent. */
export function valuesAt(
  { name, path }: Pick<Difference, 'name' | 'path'>, a: Outcome, b: Outcome,
): { readonly at: number; readonly values: readonly (string | undefined)[] }[] {
  const courses = [a, b].map(({ courses: all }) => all.get(name) ?? []);
  const rows = timesOf(courses[0]!, courses[1]!).map((at) => ({
    at,
    values: courses.map((versions) => valueIn(textAt(versions, at), path)),
  }));
  return rows.filter(({ values }, i) => i === 0
    || values.join('\n') !== rows[i - 1]!.values.join('\n'));
}

/** Returns the JSON at `path`, or just 'there' for a whole object. */
function valueIn(text: string, path: readonly string[]): string | undefined {
  if (text === '') return undefined;
  let value: unknown = JSON.parse(text);
  if (path.length === 0 && isObject(value)) return 'there';
  for (const name of path) value = isObject(value) ? value[name] : undefined;
  return JSON.stringify(value);
}
