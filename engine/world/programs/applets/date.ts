// The `date` command and its format specifiers.
// Upstream: busybox, coreutils/date.c. This version always uses UTC, and -d
// accepts only Unix timestamps, such as -d @1700000000.

import {
  dateOf, formatTime, parseTime,
} from '../../../machinery/api/time.ts';
import type { Command } from '../shell/commands.ts';
import { optionsOf, valueOf } from './getopt.ts';

const DAYS = [
  'Thursday', 'Friday', 'Saturday', 'Sunday', 'Monday', 'Tuesday', 'Wednesday',
];
const MONTHS = [
  'January', 'February', 'March', 'April', 'May', 'June', 'July', 'August',
  'September', 'October', 'November', 'December',
];
const USUAL = '%a %b %e %H:%M:%S UTC %Y';

export const date: Command = (shell, args, streams) => {
  const options = optionsOf(
    args.map((arg) => arg.replace(/^-I.*/, '-I')), 'd');
  const { letters, words: [format] } = options;
  const given = /^@(\d+)/.exec(valueOf(options, 'd') ?? '')?.[1];
  const ms = given === undefined
    ? parseTime(shell.container.clock.microDate()) : Number(given) * 1_000;
  if (letters.has('d') && given === undefined) {
    streams.error(`date: invalid date '${valueOf(options, 'd')}'\n`);
    return 1;
  }
  const usual = letters.has('I') ? (args.some((arg) => /^-Is/.test(arg))
    ? '%Y-%m-%dT%H:%M:%S+00:00' : '%F') : USUAL;
  streams.out(`${shown(ms, format?.replace(/^\+/, '') ?? usual)}\n`);
  return 0;
};

function shown(ms: number, format: string): string {
  const days = Math.floor(ms / 86_400_000);
  const { year, month, day } = dateOf(days);
  const clock = formatTime(ms).slice(11, 19);
  const [hours = '', minutes = '', seconds = ''] = clock.split(':');
  const two = (value: number): string => String(value).padStart(2, '0');
  const weekday = DAYS[((days % 7) + 7) % 7]!;
  const name = MONTHS[month - 1]!;
  const ofYear = days - Math.floor(
    parseTime(`${String(year).padStart(4, '0')}-01-01T00:00:00Z`) / 86_400_000);
  const micros = Math.round((ms - Math.floor(ms / 1_000) * 1_000) * 1_000);
  const values: Readonly<Record<string, string>> = {
    Y: String(year), m: two(month), d: two(day), e: String(day).padStart(2),
    y: two(year % 100), H: hours, M: minutes, S: seconds, T: clock,
    R: clock.slice(0, 5), F: `${year}-${two(month)}-${two(day)}`,
    D: `${two(month)}/${two(day)}/${two(year % 100)}`,
    s: String(Math.floor(ms / 1_000)), N: `${micros}000`.padStart(9, '0'),
    a: weekday.slice(0, 3), A: weekday, b: name.slice(0, 3), B: name,
    j: String(ofYear + 1).padStart(3, '0'), Z: 'UTC', z: '+0000', n: '\n',
    I: two(Number(hours) % 12 || 12), p: Number(hours) < 12 ? 'AM' : 'PM',
    u: String((((days + 3) % 7) + 7) % 7 + 1), '%': '%',
    c: `${weekday.slice(0, 3)} ${name.slice(0, 3)} ${
      String(day).padStart(2)} ${clock} ${year}`,
  };
  return format.replace(/%(.)/g, (all, c: string) => values[c] ?? all);
}
