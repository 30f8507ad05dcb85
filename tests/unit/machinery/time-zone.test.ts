// Checks our time zone table against Node's tz database. When Node updates that
// database, this test shows which zones have changed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  formatLocalTime, nextChange, offsetAt, readTable, timeZoneNamed,
} from '../../../engine/machinery/formats/time-zone.ts';

const FIRST = Date.parse('2026-11-21T00:00:00Z');
const LAST = Date.parse('2029-01-01T00:00:00Z');
const MINUTE_MS = 60_000;

/** Returns a function that gives a zone's UTC offset in milliseconds, according
 *  to Node. */
function clockOf(name: string): (time: number) => number {
  const format = new Intl.DateTimeFormat('en', {
    timeZone: name, timeZoneName: 'longOffset',
  });
  return (time) => {
    const text = format.formatToParts(time).find(({ type }) =>
      type === 'timeZoneName')!.value;
    const [, sign, hours, minutes] = /([-+])(\d+):(\d+)/.exec(text) ?? [];
    const ms = (Number(hours ?? 0) * 60 + Number(minutes ?? 0)) * MINUTE_MS;
    return sign === '-' ? -ms : ms;
  };
}

test('all zones have the hours that Node gives them', () => {
  const rules = readTable();
  const known = Intl.supportedValuesOf('timeZone');
  assert.deepEqual(known.filter((name) => !rules.has(name)), []);
  for (const name of rules.keys()) {
    const zone = timeZoneNamed(name)!;
    const shown = clockOf(name);
    for (let time = FIRST; time < LAST; time = nextChange(zone, time)) {
      const end = Math.min(nextChange(zone, time), LAST);
      const middle = (time + end) / 2;
      for (const moment of [time, middle, end - 1]) {
        assert.equal(offsetAt(zone, moment), shown(moment),
          `${name} at ${new Date(moment).toISOString()}`);
      }
    }
  }
});

test('a zone is known by its exact name alone', () => {
  assert.equal(timeZoneNamed('No/Where'), undefined);
  assert.equal(timeZoneNamed('europe/berlin'), undefined);
  assert.equal(timeZoneNamed('Europe/'), undefined);
  assert.notEqual(timeZoneNamed('America/Argentina/Buenos_Aires'), undefined);
});

test('a local time says how far it is from UTC', () => {
  const time = Date.parse('2027-07-01T01:00:00Z');
  for (const [name, text] of [
    ['Europe/Berlin', '2027-07-01T03:00:00+02:00'],
    ['America/St_Johns', '2027-06-30T22:30:00-02:30'],
    ['Etc/UTC', '2027-07-01T01:00:00Z'],
  ] as const) assert.equal(formatLocalTime(timeZoneNamed(name)!, time), text);
});
