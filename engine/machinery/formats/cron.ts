// Parses CronJob schedules, such as '*/5 * * * *', '@daily' or '@every 1h', and
// computes when they are next due.
// Upstream: github.com/robfig/cron/v3, ParseStandard. The rules and error
// messages match upstream's.

import type { Millis } from '../../kernel/time.ts';
import { parseDuration } from '../api/duration.ts';
import { dateOf } from '../api/time.ts';
import { nextChange, offsetAt, UTC } from './time-zone.ts';
import type { TimeZone } from './time-zone.ts';

export type Schedule = Calendar | Interval;

/** A schedule such as '@every 1h', which is due a fixed time after the last
 *  run. */
export interface Interval {
  readonly everyMs: Millis;
}

/** The minutes, hours, days and months that a schedule allows. */
export interface Calendar {
  readonly minutes: ReadonlySet<number>;
  readonly hours: ReadonlySet<number>;
  readonly days: ReadonlySet<number>;
  readonly months: ReadonlySet<number>;
  readonly weekdays: ReadonlySet<number>;
  /** True if both the day of the month and the day of the week are restricted.
   *  A day then has to match only one of them. */
  readonly isEitherDay: boolean;
}

interface Field {
  readonly low: number;
  readonly high: number;
  readonly names?: readonly string[];
}

const FIELDS: readonly Field[] = [
  { low: 0, high: 59 },
  { low: 0, high: 23 },
  { low: 1, high: 31 },
  {
    low: 1, high: 12,
    names: ['', 'jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep',
      'oct', 'nov', 'dec'],
  },
  { low: 0, high: 6, names: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
];
const NAMED: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *', '@annually': '0 0 1 1 *', '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0', '@daily': '0 0 * * *', '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
};
const EVERY = '@every ';
const SECOND_MS: Millis = 1_000;
const MINUTE_MS: Millis = 60_000;
const HOUR_MS: Millis = 60 * MINUTE_MS;
const DAY_MS: Millis = 24 * HOUR_MS;
/** How many days ahead to search for the next run. This is enough even for
 *  February 29, because leap days are at most eight years apart. */
const DAYS_MAX = 366 * 8;

/** Returns the schedule, or an error message if the text is invalid. */
export function parseSchedule(text: string): Schedule | string {
  if (text.startsWith(EVERY)) return parseInterval(text);
  if (text.startsWith('@') && !Object.hasOwn(NAMED, text)) {
    return `unrecognized descriptor: ${text}`;
  }
  const schedule = Object.hasOwn(NAMED, text) ? NAMED[text]! : text;
  const parts = schedule.trim().split(/\s+/);
  if (parts.length !== FIELDS.length) {
    return `expected exactly 5 fields, found ${parts.length}: [${
      parts.join(' ')}]`;
  }
  const sets: Set<number>[] = [];
  for (const [i, part] of parts.entries()) {
    const set = parseField(part, FIELDS[i]!);
    if (typeof set === 'string') return set;
    sets.push(set);
  }
  const [minutes, hours, days, months, weekdays] = sets as
    [Set<number>, Set<number>, Set<number>, Set<number>, Set<number>];
  const isEitherDay = !isAny(parts[2]!) && !isAny(parts[4]!);
  return { minutes, hours, days, months, weekdays, isEitherDay };
}

/** Intervals are rounded down to whole seconds, with a minimum of one
 *  second. */
function parseInterval(text: string): Interval | string {
  const length = text.slice(EVERY.length);
  const ms = parseDuration(length);
  if (ms !== undefined) {
    return {
      everyMs: Math.max(1, Math.floor(ms / SECOND_MS)) * SECOND_MS,
    };
  }
  return `failed to parse duration ${text}: time: invalid duration ${
    JSON.stringify(length)}`;
}

function isAny(part: string): boolean {
  return part.startsWith('*') || part.startsWith('?');
}

function parseField(text: string, field: Field): Set<number> | string {
  const values = new Set<number>();
  for (const part of text.split(',')) {
    const range = parseRange(part, field);
    if (typeof range === 'string') return range;
    const [from, to, step] = range;
    for (let value = from; value <= to; value += step) values.add(value);
  }
  return values;
}

/** Parses a range such as '1-5/2', '*' or 'mon' into its start, end and
 *  step. */
function parseRange(
  part: string,
  field: Field,
): readonly [number, number, number] | string {
  const { low, high } = field;
  const [range = '', stepText, ...more] = part.split('/');
  const [first = '', last, ...others] = range.split('-');
  if (more.length > 0) return `too many slashes: ${part}`;
  if (others.length > 0) return `too many hyphens: ${part}`;
  const isWhole = first === '*' || first === '?';
  const from = isWhole ? low : numberOf(first, field);
  const isOpen = isWhole || (last === undefined && stepText !== undefined);
  const to = isOpen ? high : last === undefined ? from : numberOf(last, field);
  const step = stepText === undefined ? 1 : numberOf(stepText, {
    low: 0, high: Infinity,
  });
  const wrong = [from, to, step].find((each) => typeof each === 'string');
  if (wrong !== undefined) return wrong as string;
  const [a, b, by] = [from, to, step] as [number, number, number];
  if (a < low) {
    return `beginning of range (${a}) below minimum (${low}): ${part}`;
  }
  if (b > high) return `end of range (${b}) above maximum (${high}): ${part}`;
  if (a > b) {
    return `beginning of range (${a}) beyond end of range (${b}): ${part}`;
  }
  if (by === 0) return `step of range should be a positive number: ${part}`;
  return [a, b, by];
}

function numberOf(text: string, { names = [] }: Field): number | string {
  const index = text === '' ? -1 : names.indexOf(text.toLowerCase());
  if (index >= 0) return index;
  if (/^\d+$/.test(text)) return Number(text);
  return `failed to parse int from ${text}: strconv.Atoi: parsing "${text}": `
    + 'invalid syntax';
}

/** Returns the schedule's first run after `after` in the given time zone, in ms
 *  since 1970. Returns undefined if the schedule never runs, as for February
 *  31. An hour that daylight saving time skips never matches, and a repeated
 *  hour matches twice. */
export function nextTime(
  schedule: Schedule,
  after: Millis,
  zone: TimeZone = UTC,
): Millis | undefined {
  if ('everyMs' in schedule) {
    return Math.floor(after / SECOND_MS) * SECOND_MS + schedule.everyMs;
  }
  const last = after + DAYS_MAX * DAY_MS;
  for (let from = after; from < last;) {
    const offset = offsetAt(zone, from);
    const change = nextChange(zone, from);
    const local = nextLocalTime(schedule, from + offset);
    if (local !== undefined && local - offset < change) return local - offset;
    if (change === Infinity) return undefined;
    // The first minute after the clock change may itself match.
    const first = change + offsetAt(zone, change);
    const atOnce = nextLocalTime(schedule, first - 1);
    if (atOnce === first) return change;
    from = change;
  }
  return undefined;
}

/** Returns the next matching local time after the local time `after`, ignoring
 *  daylight saving changes. */
function nextLocalTime(
  schedule: Calendar,
  after: Millis,
): Millis | undefined {
  const begin = Math.floor(after / MINUTE_MS) * MINUTE_MS + MINUTE_MS;
  const firstDay = Math.floor(begin / DAY_MS);
  for (let day = firstDay; day < firstDay + DAYS_MAX; day += 1) {
    if (!fitsDay(schedule, day)) continue;
    const from = day === firstDay ? begin - day * DAY_MS : 0;
    const time = firstTimeOfDay(schedule, from);
    if (time !== undefined) return day * DAY_MS + time;
  }
  return undefined;
}

function fitsDay(schedule: Calendar, day: number): boolean {
  const { month, day: date } = dateOf(day);
  if (!schedule.months.has(month)) return false;
  // January 1, 1970 was a Thursday.
  const isWeekday = schedule.weekdays.has((day + 4) % 7);
  const isDate = schedule.days.has(date);
  return schedule.isEitherDay ? isWeekday || isDate : isWeekday && isDate;
}

function firstTimeOfDay(
  { hours, minutes }: Calendar,
  from: Millis,
): Millis | undefined {
  for (let time = from; time < DAY_MS; time += MINUTE_MS) {
    const isHour = hours.has(Math.floor(time / HOUR_MS));
    if (isHour && minutes.has(time % HOUR_MS / MINUTE_MS)) return time;
  }
  return undefined;
}
