// Computes a CronJob's missed and upcoming schedule times.
// Upstream: pkg/controller/cronjob/utils.go. As in upstream, the number of
// missed times is only estimated, so an irregular schedule may skip a run after
// a long pause.

import type { Millis } from '../../../kernel/time.ts';
import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import { nextTime } from '../../../machinery/formats/cron.ts';
import type { Schedule } from '../../../machinery/formats/cron.ts';
import type { TimeZone } from '../../../machinery/formats/time-zone.ts';

/** A margin added to each delay, so that the scheduled minute has begun even if
 *  the clock is slightly slow. */
const LATER_MS: Millis = 100;
/** The controller warns if a CronJob has missed more runs than this. */
const MANY = 100;

/** A CronJob's parsed schedule and time zone. */
export interface Timetable {
  readonly schedule: Schedule;
  readonly zone: TimeZone;
}

export interface MissedTimes {
  /** The most recent scheduled time that has passed without a Job. */
  readonly latest: Millis | undefined;
  readonly isMany: boolean;
  /** The time from which to search for the next scheduled time. */
  readonly last: Millis;
}

export function missedTimes(
  { metadata, status }: batchv1.CronJob,
  { schedule, zone }: Timetable,
  now: Millis,
  earliest = -Infinity,
): MissedTimes {
  const since = Math.max(earliest,
    parseTime(status.lastScheduleTime ?? metadata.creationTimestamp));
  const after = (time: Millis): Millis =>
    nextTime(schedule, time, zone) ?? Infinity;
  const first = after(since);
  if (now < first) return { latest: undefined, isMany: false, last: since };
  const second = after(first);
  if (now < second) return { latest: first, isMany: false, last: first };
  const gap = second - first;
  const count = Math.floor((now - first) / gap) + 1;
  let latest: Millis | undefined;
  for (let time = after(first + (count - 2) * gap); time <= now;
    time = after(time)) latest = time;
  return { latest, isMany: count > MANY, last: latest ?? now };
}

/** Returns the delay until the next scheduled time, or undefined if there is
 *  none. */
export function untilNext(
  cronJob: batchv1.CronJob,
  timetable: Timetable,
  now: Millis,
): Millis | undefined {
  const { last } = missedTimes(cronJob, timetable, now);
  const next = nextTime(timetable.schedule, last, timetable.zone);
  return next === undefined ? undefined : next + LATER_MS - now;
}
