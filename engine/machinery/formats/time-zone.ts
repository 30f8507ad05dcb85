// Tells what a clock on the wall shows in a time zone, and when it is changed.
// Upstream: Go's time.LoadLocation. Same names and hours; different: the rules
// of today hold for all years. Intl is no source for them: it asks the host's
// copy of the tz database, and browsers and Node renew theirs at different
// times, so that one scenario would have other bytes in each. ZONES is part of
// the engine, and all below is arithmetic.

import type { Millis } from '../../kernel/time.ts';
import { dateOf, daysOf, formatTime } from '../api/time.ts';
import { ZONES } from './zone-table.ts';

const MINUTE_MS: Millis = 60_000;
const HOUR_MS: Millis = 60 * MINUTE_MS;
const DAY_MS: Millis = 24 * HOUR_MS;

/** Day of each year, such as the last Sunday in March, and a time on it. */
interface YearlyDay {
  readonly month: number;
  /** 1 is the first, 5 the last one of the month. */
  readonly week: number;
  /** 0 is Sunday. */
  readonly weekday: number;
  readonly time: Millis;
}

export interface TimeZone {
  /** Time by which the clock is ahead of UTC outside of summer time. */
  readonly offset: Millis;
  readonly summer?: {
    readonly offset: Millis;
    /** Changes to summer time and back, by the clock before each change. */
    readonly begin: YearlyDay;
    readonly end: YearlyDay;
  };
}

export const UTC: TimeZone = { offset: 0 };

let rules: Map<string, string> | undefined;

/** Finds a zone by its name, 'Europe/Berlin'; undefined if there is none. */
export function timeZoneNamed(name: string): TimeZone | undefined {
  rules ??= readTable();
  const rule = rules.get(name);
  return rule === undefined ? undefined : zoneOf(rule);
}

/** Gives the rule of each zone, by its name. */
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

/** Tells how far the clock is ahead of UTC at a time in ms since 1970. */
export function offsetAt(zone: TimeZone, time: Millis): Millis {
  const { summer } = zone;
  if (summer === undefined) return zone.offset;
  const [begin, end] = changesIn(zone, yearAt(time + zone.offset));
  // South of the equator summer lasts over the end of the year.
  const isSummer = begin < end ? time >= begin && time < end
    : time >= begin || time < end;
  return isSummer ? summer.offset : zone.offset;
}

/** Finds the next change of the zone's clock; Infinity if there is none. */
export function nextChange(zone: TimeZone, after: Millis): Millis {
  if (zone.summer === undefined) return Infinity;
  const year = yearAt(after + zone.offset);
  const changes = [...changesIn(zone, year), ...changesIn(zone, year + 1)];
  return Math.min(...changes.filter((time) => time > after));
}

function yearAt(local: Millis): number {
  return dateOf(Math.floor(local / DAY_MS)).year;
}

/** Gives the times at which summer time begins and ends in a year. */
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
  // 1 January 1970 was a Thursday.
  const ahead = ((weekday - first - 4) % 7 + 7) % 7;
  let day = first + ahead + (week - 1) * 7;
  if (dateOf(day).month !== month) day -= 7;
  return day * DAY_MS + time;
}

/** Writes a time as the zone's clock shows it: '2026-07-01T03:00:00+02:00'. */
export function formatLocalTime(zone: TimeZone, time: Millis): string {
  const offset = offsetAt(zone, time);
  const text = formatTime(time + offset);
  if (offset === 0) return text;
  const sign = offset < 0 ? '-' : '+';
  const clock = formatTime(Math.abs(offset)).slice(11, 16);
  return `${text.slice(0, -1)}${sign}${clock}`;
}
