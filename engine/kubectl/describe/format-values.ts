// Formats values such as labels, times and quantities for `kubectl describe`.
// Upstream: pkg/describe/describe.go, its print… functions. The output matches
// kubectl's.

import { humanDuration } from '../../machinery/api/duration.ts';
import type { ApiObject, Time } from '../../machinery/api/meta.ts';
import { controllerOf } from '../../machinery/api/owners.ts';
import { parseTime } from '../../machinery/api/time.ts';
import { LAST_APPLIED } from '../../machinery/api/well-known.ts';
import type { TabWriter } from './tab-writer.ts';

type Texts = Readonly<Record<string, string>>;

export const NONE = '<none>';
export const UNSET = '<unset>';

/** If an annotation is longer than this, its value is printed on separate lines
 *  and truncated. */
const ANNOTATION_LENGTH_MAX = 140;

const DAYS = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed'];
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep',
  'Oct', 'Nov', 'Dec'];
const MS_PER_DAY = 86_400_000;

export function pairs(texts: Texts | undefined, between = '='): string[] {
  return Object.entries(texts ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}${between}${value}`);
}

/** Formats a map on one line, such as 'a=b,c=d'. */
export function pairsText(texts: Texts | undefined): string {
  return pairs(texts).join(',') || NONE;
}

export function annotationLines(annotations: Texts = {}): string[] {
  const keys = Object.keys(annotations).filter((key) => key !== LAST_APPLIED);
  return keys.sort().flatMap((key) => {
    const value = annotations[key]!.replace(/\n$/, '');
    const isShort = key.length + value.length + 2 <= ANNOTATION_LENGTH_MAX;
    if (isShort && !value.includes('\n')) return [`${key}: ${value}`];
    return [`${key}:`, ...value.split('\n').map((line) => `  ${cut(line)}`)];
  });
}

function cut(line: string): string {
  const max = ANNOTATION_LENGTH_MAX - 2;
  return line.length > max ? `${line.slice(0, max)}...` : line;
}

/** Prints Name and Namespace, the first lines of nearly every description. */
export function writeName(sheet: TabWriter, { metadata }: ApiObject): void {
  sheet.field('Name', metadata.name);
  sheet.field('Namespace', metadata.namespace ?? '');
}

export function writeLabels(sheet: TabWriter, { metadata }: ApiObject): void {
  sheet.list('Labels', pairs(metadata.labels));
  sheet.list('Annotations', annotationLines(metadata.annotations));
}

export function writeController(sheet: TabWriter, object: ApiObject): void {
  const owner = controllerOf(object);
  if (owner === undefined) return;
  sheet.field('Controlled By', `${owner.kind}/${owner.name}`);
}

/** Formats a timestamp like 'Sat, 21 Nov 2026 09:52:40 +0000'. */
export function longTime(time: Time | null | undefined): string {
  if (!time) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  const days = Math.floor(parseTime(time) / MS_PER_DAY);
  const [year, month, day] = time.slice(0, 10).split('-');
  return `${DAYS[((days % 7) + 7) % 7]}, ${day} ${MONTHS[Number(month) - 1]} `
    + `${year} ${time.slice(11, 19)} +0000`;
}

/** Formats the time elapsed since `time` in kubectl's age format. */
export function since(time: Time | null | undefined, now: number): string {
  return time ? humanDuration(now - parseTime(time)) : '<unknown>';
}

/** Formats a list as Go prints it: [a b]. */
export function bracketed(values: readonly unknown[] | undefined): string {
  return `[${(values ?? []).join(' ')}]`;
}

export function yesNo(value: boolean | undefined): string {
  return value === undefined ? UNSET : value ? 'True' : 'False';
}

/** Prints resource quantities, one per line, sorted by name. */
export function writeAmounts(
  sheet: TabWriter,
  amounts: Texts | undefined,
  level: number,
): void {
  for (const name of Object.keys(amounts ?? {}).sort()) {
    sheet.field(name, amounts![name], level);
  }
}
