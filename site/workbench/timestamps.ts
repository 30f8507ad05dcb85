// Creates and formats the timestamps of saved code.

/** Formats a time as '13:45' for today, or else as '3 December, 13:45', with
 *  the year if it differs. Returns '' for an invalid time. */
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

/** Returns the current time, but always later than `before`, so that an edit is
 *  newer than its base even if the device's clock is wrong. */
export function timeAfter(before: string | undefined): string {
  const least = before === undefined ? NaN : Date.parse(before) + 1;
  return new Date(Math.max(Date.now(), least || 0)).toISOString();
}
