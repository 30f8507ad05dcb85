// Computes a time zone's UTC offset and its daylight saving transitions.
// Upstream: Go's time.LoadLocation. The names and offsets match upstream's,
// except that today's rules apply to all years. The rules come from ZONES
// instead of Intl. Browsers and Node.js update their tz databases at different
// times, so with Intl the same simulation could give different results.

import type { Millis } from '../../kernel/time.ts';
import { dateOf, daysOf, formatTime } from '../api/time.ts';
import { ZONES } from './time-zone-table.ts';

const MINUTE_MS: Millis = 60_000;
const HOUR_MS: Millis = 60 * MINUTE_MS;
const DAY_MS: Millis = 24 * HOUR_MS;

/** A day that recurs each year, such as the last Sunday in March, with a
 *  time. */
interface YearlyDay {
  readonly month: number;
  /** The week of the month, where 1 is the first and 5 is the last. */
  readonly week: number;
  /** The day of the week, where 0 is Sunday. */
  readonly weekday: number;
  readonly time: Millis;
}

export interface TimeZone {
  /** The offset from UTC during standard time. */
  readonly offset: Millis;
  readonly summer?: {
    readonly offset: Millis;
    /** When daylight saving time starts and ends, each in the local time that
     *  applies before the change. */
    readonly begin: YearlyDay;
    readonly end: YearlyDay;
  };
}

export const UTC: TimeZone = { offset: 0 };

let rules: Map<string, string> | undefined;

/** Returns the zone with a name such as 'Europe/Berlin', or undefined. */
export function timeZoneNamed(name: string): TimeZone | undefined {
  rules ??= readTable();
  const rule = rules.get(name);
  return rule === undefined ? undefined : zoneOf(rule);
}

/** Parses ZONES into a map from each zone's name to its rule. */
export function readTable(): Map<string, string> {
  const table = new Map<string, string>();
  for (const section of ZONES.split('\n= ').slice(1)) {
    const [rule = '', ...lines] = section.split('\n');
    let area = '';
    for (const word of lines.join(' ').trim().split(' ')) {
      if (word.endsWith('/')) area = word;
      else table.set(`${area}${word}`, rule);
    }
  }
  return table;
}

function zoneOf(rule: string): TimeZone {
  const [offset = '', summer, begin = '', end = ''] = rule.split(' ');
  if (summer === undefined) return { offset: offsetIn(offset) };
  return {
    offset: offsetIn(offset),
    summer: {
      offset: offsetIn(summer), begin: dayIn(begin), end: dayIn(end),
    },
  };
}

function offsetIn(text: string): Millis {
  const [hours = 0, minutes = 0] = text.slice(1).split(':').map(Number);
  const offset = hours * HOUR_MS + minutes * MINUTE_MS;
  return text.startsWith('-') ? -offset : offset;
}

function dayIn(text: string): YearlyDay {
  const [day = '', time = ''] = text.split('/');
  const [month = 0, week = 0, weekday = 0] = day.split('.').map(Number);
  const sign = time.startsWith('-') ? '' : '+';
  return { month, week, weekday, time: offsetIn(`${sign}${time}`) };
}

/** Returns the zone's offset from UTC at a time in ms since 1970. */
export function offsetAt(zone: TimeZone, time: Millis): Millis {
  const { summer } = zone;
  if (summer === undefined) return zone.offset;
  const [begin, end] = changesIn(zone, yearAt(time + zone.offset));
  // In the southern hemisphere, daylight saving time spans the new year.
  const isSummer = begin < end ? time >= begin && time < end
    : time >= begin || time < end;
  return isSummer ? summer.offset : zone.offset;
}

/** Returns the next daylight saving transition, or Infinity if there is
 *  none. */
export function nextChange(zone: TimeZone, after: Millis): Millis {
  if (zone.summer === undefined) return Infinity;
  const year = yearAt(after + zone.offset);
  const changes = [...changesIn(zone, year), ...changesIn(zone, year + 1)];
  return Math.min(...changes.filter((time) => time > after));
}

function yearAt(local: Millis): number {
  return dateOf(Math.floor(local / DAY_MS)).year;
}

/** Returns the times at which daylight saving time starts and ends in a
 *  year. */
function changesIn(
  { offset, summer }: TimeZone,
  year: number,
): readonly [Millis, Millis] {
  const { begin, end, offset: later } = summer!;
  return [localTime(begin, year) - offset, localTime(end, year) - later];
}

function localTime(
  { month, week, weekday, time }: YearlyDay,
  year: number,
): Millis {
  const first = daysOf(year, month, 1);
  // January 1, 1970 was a Thursday.
  const ahead = ((weekday - first - 4) % 7 + 7) % 7;
  let day = first + ahead + (week - 1) * 7;
  if (dateOf(day).month !== month) day -= 7;
  return day * DAY_MS + time;
}

/** Formats a time in the zone's local time, such as
 *  '2026-07-01T03:00:00+02:00'. */
export function formatLocalTime(zone: TimeZone, time: Millis): string {
  const offset = offsetAt(zone, time);
  const text = formatTime(time + offset);
  if (offset === 0) return text;
  const sign = offset < 0 ? '-' : '+';
  const clock = formatTime(Math.abs(offset)).slice(11, 16);
  return `${text.slice(0, -1)}${sign}${clock}`;
}
