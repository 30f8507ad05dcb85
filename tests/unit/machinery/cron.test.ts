// Tests parsing cron schedules and computing the next run, following crontab(5)
// and upstream's documentation.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextTime, parseSchedule }
  from '../../../engine/machinery/formats/cron.ts';
import { timeZoneNamed } from '../../../engine/machinery/formats/time-zone.ts';

function next(
  schedule: string,
  after: string,
  zone = 'UTC',
): string | undefined {
  const parsed = parseSchedule(schedule);
  assert.ok(typeof parsed !== 'string', String(parsed));
  const time = nextTime(parsed, Date.parse(`${after}Z`), timeZoneNamed(zone));
  return time === undefined ? undefined
    : new Date(time).toISOString().slice(0, 16);
}

test('the next time is the first that fits, and never the present one', () => {
  // 21 November 2026 is a Saturday.
  for (const [schedule, after, due] of [
    ['* * * * *', '2026-11-21T09:34:53', '2026-11-21T09:35'],
    ['* * * * *', '2026-11-21T09:35', '2026-11-21T09:36'],
    ['*/15 8-10 * * *', '2026-11-21T10:46', '2026-11-22T08:00'],
    ['5/20 * * * *', '2026-11-21T10:46', '2026-11-21T11:05'],
    ['0 9 * * mon-fri', '2026-11-21T08:00', '2026-11-23T09:00'],
    ['0 0 1 jan,JUL ?', '2026-11-21T08:00', '2027-01-01T00:00'],
    ['@weekly', '2026-11-21T08:00', '2026-11-22T00:00'],
    ['0 0 29 2 *', '2026-11-21T08:00', '2028-02-29T00:00'],
    // If both day of month and day of week are restricted, matching either is
    // enough.
    ['0 0 13 * 5', '2026-11-21T08:00', '2026-11-27T00:00'],
    ['0 0 */2 * 0', '2026-11-21T08:00', '2026-11-29T00:00'],
    ['0 0 31 2 *', '2026-11-21T08:00', undefined],
    ['@every 1h30m', '2026-11-21T09:34:53', '2026-11-21T11:04'],
  ] as const) assert.equal(next(schedule, after), due, schedule);
});

test('a schedule goes by the clock of its time zone', () => {
  // Daylight saving time changes on 28 March and 31 October 2027 in Berlin, and
  // on 14 March and 7 November in New York. All times below are UTC.
  for (const [zone, schedule, after, due] of [
    ['Europe/Berlin', '0 3 * * *', '2027-07-01T00:00', '2027-07-01T01:00'],
    ['Europe/Berlin', '0 3 * * *', '2027-12-01T00:00', '2027-12-01T02:00'],
    ['Europe/Berlin', '0 3 * * *', '2027-03-27T03:00', '2027-03-28T01:00'],
    // Local time 02:30 is skipped in March, and occurs twice in October.
    ['Europe/Berlin', '30 2 * * *', '2027-03-27T03:00', '2027-03-29T00:30'],
    ['Europe/Berlin', '30 2 * * *', '2027-10-31T00:00', '2027-10-31T00:30'],
    ['Europe/Berlin', '30 2 * * *', '2027-10-31T00:30', '2027-10-31T01:30'],
    ['Europe/Berlin', '0 2 * * *', '2027-10-31T00:00', '2027-10-31T01:00'],
    ['America/New_York', '0 9 * * 1', '2027-11-02T00:00', '2027-11-08T14:00'],
    ['Asia/Kolkata', '0 0 1 * *', '2027-11-02T00:00', '2027-11-30T18:30'],
    ['Australia/Sydney', '0 0 1 1 *', '2027-11-02T00:00', '2027-12-31T13:00'],
  ] as const) {
    assert.equal(next(schedule, after, zone), due, `${zone} ${schedule}`);
  }
});

test('a schedule that is none is told why', () => {
  for (const [schedule, why] of [
    ['* * * *', 'expected exactly 5 fields, found 4: [* * * *]'],
    ['60 * * * *', 'end of range (60) above maximum (59): 60'],
    ['* * 0 * *', 'beginning of range (0) below minimum (1): 0'],
    ['5-1 * * * *', 'beginning of range (5) beyond end of range (1): 5-1'],
    ['*/0 * * * *', 'step of range should be a positive number: */0'],
    ['* * * foo *', 'failed to parse int from foo: strconv.Atoi: parsing '
      + '"foo": invalid syntax'],
    ['@often', 'unrecognized descriptor: @often'],
    ['@every day', 'failed to parse duration @every day: time: invalid '
      + 'duration "day"'],
  ] as const) assert.equal(parseSchedule(schedule), why);
});
