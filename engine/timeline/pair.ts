// Two runs of one scenario side by side: rows that are equal, and rows that
// only one of them has. Equal is what says the same, did the same, and came at
// about the same time.

import type { JournalEntry } from '../machinery/contract/journal.ts';
import { contentsOf } from './write-diff.ts';
import { columnsOf, describeEntry } from './describe.ts';
import { topicsOf } from './text.ts';

export interface PairedRow {
  /** Virtual time, of the learner's entry where there is one. */
  readonly at: number;
  readonly actor: string;
  readonly yours?: string;
  readonly reference?: string;
  /** When that run did the same, if it did so at another time than `at`. */
  readonly yoursAt?: number;
  readonly referenceAt?: number;
  readonly isEqual: boolean;
  readonly kind: JournalEntry['kind'];
  /** The learner's entry. */
  readonly entry?: JournalEntry;
}

export interface PairOptions {
  /** Whose requests count, refused or not. */
  readonly actor: string;
  /** An entry of yours that has a row, whatever it is. */
  readonly named?: JournalEntry | undefined;
  /** The rows are those near this time, if a run has more than `most`. */
  readonly around?: number;
  /** How many rows each side may have; the others are left out. */
  readonly most?: number;
}

const MOST = 400;
/** Two runs ask in another order and wait for other answers, so that the same
 *  step comes a moment sooner or later. */
const NEAR_MS = 500;

export function pairTimelines(
  yours: readonly JournalEntry[],
  reference: readonly JournalEntry[],
  { actor, named, around = 0, most = MOST }: PairOptions,
): readonly PairedRow[] {
  const tell = (entries: readonly JournalEntry[]): Told[] => nearest(
    entries.filter((entry) => entry === named || isTelling(entry, actor)),
    around, most,
  ).map((entry) => {
    const text = describeEntry(entry);
    return { entry, text, step: stepIn(text) };
  });
  const a = tell(yours);
  const b = tell(reference);
  const rows = alignment(a, b).map(([i, j]) => rowOf(
    i === undefined ? undefined : a[i],
    j === undefined ? undefined : b[j],
    actor,
  ));
  return withOtherTimes(joined(rows))
    .toSorted((one, other) => one.at - other.at);
}

/** The same row as two, because one run did it sooner than the other. */
export function partedRow(
  { yours, reference, referenceAt, entry, ...row }: PairedRow,
): readonly PairedRow[] {
  const theirs = referenceAt ?? row.at;
  return [
    { ...row, yours: yours!, referenceAt: theirs, isEqual: false,
      entry: entry! },
    { ...row, at: theirs, reference: reference!, yoursAt: row.at,
      isEqual: false },
  ];
}

interface Told {
  readonly entry: JournalEntry;
  readonly text: string;
  readonly step: string;
}

const SILENT = new Set([
  'saw', 'cri', 'lease', 'heartbeat', 'setup', 'event', 'raft-log',
]);

function isTelling(entry: JournalEntry, actor: string): boolean {
  const topics = topicsOf(entry);
  if (topics.includes('request')) return false;
  if (topics.includes('refusal')) return entry.actor === actor;
  return !topics.some((topic) => SILENT.has(topic));
}

/** More of what was before that time than of what came after it. */
function nearest(
  entries: readonly JournalEntry[], around: number, most: number,
): readonly JournalEntry[] {
  const later = entries.findIndex(({ at }) => at / 1000 >= around);
  const middle = later === -1 ? entries.length : later;
  const from = Math.max(0,
    Math.min(middle - Math.floor(most * 0.75), entries.length - most));
  return entries.slice(from, from + most);
}

/** An update and a patch that come to the same are the same step. */
function stepIn(text: string): string {
  return text.replace(' updated ', ' patched ');
}

function rowOf(
  yours: Told | undefined, reference: Told | undefined, own: string,
): PairedRow {
  const { entry } = (yours ?? reference)!;
  const row = {
    at: entry.at / 1000, actor: columnsOf(entry).actor, kind: entry.kind,
  };
  if (yours === undefined) {
    return { ...row, reference: reference!.text, isEqual: false };
  }
  if (reference === undefined) {
    return { ...row, yours: yours.text, isEqual: false, entry };
  }
  const referenceAt = reference.entry.at / 1000;
  const [mine, theirs] = row.actor === own
    ? contentsOf(yours.entry, reference.entry) : ['', ''];
  return {
    ...row, yours: yours.text + mine, reference: reference.text + theirs,
    ...(referenceAt === row.at ? {} : { referenceAt }),
    isEqual: mine === '', entry,
  };
}

/** What both did to one object at one time, each in its own way, is one row:
 *  'bound pod/web -> node-1' beside 'bound pod/web -> node-2'. */
function joined(rows: readonly PairedRow[]): readonly PairedRow[] {
  const left = new Set(rows);
  return rows.flatMap((row) => {
    if (!left.has(row)) return [];
    const deed = deedIn(row);
    const other = row.isEqual || deed === undefined ? undefined
      : rows.find((each) => left.has(each) && deedIn(each) === deed
        && (each.yours === undefined) !== (row.yours === undefined)
        && (each.reference === undefined) !== (row.reference === undefined)
        && Math.abs(each.at - row.at) <= NEAR_MS);
    if (other === undefined) return [row];
    left.delete(other);
    const [yours, theirs] = row.yours === undefined
      ? [other, row] : [row, other];
    return [{ ...yours, reference: theirs.reference! }];
  });
}

/** Who did what to which object. */
function deedIn({ yours, reference }: PairedRow): string | undefined {
  return /^.*? [a-z]+\/\S+/.exec(stepIn(yours ?? reference ?? ''))?.[0];
}

/** Rows of one side that the other has, too, but at another time. */
function withOtherTimes(rows: readonly PairedRow[]): PairedRow[] {
  const theirs = rows.filter(({ yours }) => yours === undefined);
  const times = new Map<PairedRow, number>();
  for (const row of rows) {
    if (row.yours === undefined || row.reference !== undefined) continue;
    const step = stepIn(row.yours);
    const [same] = theirs
      .filter((each) => !times.has(each) && stepIn(each.reference!) === step)
      .toSorted((a, b) => Math.abs(a.at - row.at) - Math.abs(b.at - row.at));
    if (same === undefined) continue;
    times.set(same, row.at);
    times.set(row, same.at);
  }
  return rows.map((row) => {
    const other = times.get(row);
    if (other === undefined) return row;
    return row.yours === undefined
      ? { ...row, yoursAt: other } : { ...row, referenceAt: other };
  });
}

type Pair = readonly [number | undefined, number | undefined];

/** The longest common subsequence, as pairs of indices in order. */
function alignment(a: readonly Told[], b: readonly Told[]): Pair[] {
  const isPair = (i: number, j: number): boolean => {
    const apart = Math.abs(a[i]!.entry.at - b[j]!.entry.at) / 1000;
    return apart <= NEAR_MS && a[i]!.step === b[j]!.step;
  };
  const width = b.length + 1;
  const length = new Uint16Array((a.length + 1) * width);
  for (let i = a.length - 1; i >= 0; i -= 1) {
    for (let j = b.length - 1; j >= 0; j -= 1) {
      length[i * width + j] = isPair(i, j)
        ? length[(i + 1) * width + j + 1]! + 1
        : Math.max(length[(i + 1) * width + j]!, length[i * width + j + 1]!);
    }
  }
  const pairs: Pair[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length || j < b.length) {
    if (i < a.length && j < b.length && isPair(i, j)) {
      pairs.push([i, j]);
      i += 1;
      j += 1;
    } else if (j >= b.length || (i < a.length
      && length[(i + 1) * width + j]! >= length[i * width + j + 1]!)) {
      pairs.push([i, undefined]);
      i += 1;
    } else {
      pairs.push([undefined, j]);
      j += 1;
    }
  }
  return pairs;
}
