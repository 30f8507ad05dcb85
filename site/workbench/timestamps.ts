// Creates and formats the timestamps of saved code.

/** Formats a time as '13:45' if it is today, or else as '3 December, 13:45'.
 *  Adds the year unless it is the current year. Returns '' for an invalid
 *  time. */
export function whenText(savedAt: string, now = new Date()): string {
  const date = new Date(savedAt);
  if (Number.isNaN(date.getTime())) return '';
  const time = date.toTimeString().slice(0, 'hh:mm'.length);
  if (date.toDateString() === now.toDateString()) return time;
  const isThisYear = date.getFullYear() === now.getFullYear();
  const day = date.toLocaleDateString('en-GB', {
    day: 'numeric', month: 'long', ...isThisYear ? {} : { year: 'numeric' },
  });
  return `${day}, ${time}`;
}

/** Returns the current time, adjusted if necessary to be later than `before`.
 *  This keeps an edit newer than the version it is based on, even if the
 *  device's clock is wrong. */
export function timeAfter(before: string | undefined): string {
  const least = before === undefined ? NaN : Date.parse(before) + 1;
  return new Date(Math.max(Date.now(), least || 0)).toISOString();
}
