// Finds the times of a CronJob that have come, and the one that comes next.
// Upstream: pkg/controller/cronjob/utils.go. Same; so times that lie unevenly
// may be passed over after a long pause, since only their number is estimated.

import type { Millis } from '../../../kernel/time.ts';
import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import { nextTime } from '../../../machinery/formats/cron.ts';
import type { Schedule } from '../../../machinery/formats/cron.ts';
import type { TimeZone } from '../../../machinery/formats/time-zone.ts';

/** Added to each wait, so that a clock that is a little slow has reached the
 *  minute. */
const LATER_MS: Millis = 100;
/** Number of missed times above which there is a warning. */
const MANY = 100;

/** Schedule of a CronJob, and the time zone by whose clock it goes. */
export interface Timetable {
  readonly schedule: Schedule;
  readonly zone: TimeZone;
}

export interface Missed {
  /** Time that came last and has had no Job yet. */
  readonly latest: Millis | undefined;
  readonly isMany: boolean;
  /** Time after which the next one is looked for. */
  readonly last: Millis;
}

export function missedTimes(
  { metadata, status }: batchv1.CronJob,
  { schedule, zone }: Timetable,
  now: Millis,
  earliest = -Infinity,
): Missed {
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

/** Gives the wait until the next time; undefined if there is none. */
export function untilNext(
  cronJob: batchv1.CronJob,
  timetable: Timetable,
  now: Millis,
): Millis | undefined {
  const { last } = missedTimes(cronJob, timetable, now);
  const next = nextTime(timetable.schedule, last, timetable.zone);
  return next === undefined ? undefined : next + LATER_MS - now;
}
