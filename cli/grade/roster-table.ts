// Reads a class list that has a header row: finds the header, and takes names
// and addresses from the columns that it describes.

import { guessLearner, guessName, isNumberOrEmail } from './roster-guess.ts';
import type { RosterEntry } from './roster-guess.ts';
import { addressRank, columnOf } from './roster-headings.ts';
import type { Column } from './roster-headings.ts';
import {
  cellsOf, isClearAddress, isRemote, mayBeAddress, separatorsOf,
} from './roster-rows.ts';
import type { Row } from './roster-rows.ts';

export interface Header {
  readonly row: Row;
  readonly separator: string;
  readonly cells: readonly string[];
}

const NAME_PARTS: readonly (Column | undefined)[] = ['first', 'middle', 'last'];

/** Returns the row with the most known headings among `rows`, if any fits. */
export function findHeader(rows: readonly Row[]): Header | undefined {
  const candidates = rows.flatMap((row) => separatorsOf(row).map((separator) =>
    ({ row, separator, cells: cellsOf(row, separator) })));
  return candidates.filter((header) => scoreOf(header) > 0)
    .toSorted((a, b) => scoreOf(b) - scoreOf(a))[0];
}

function scoreOf({ cells }: Header): number {
  if (cells.filter((cell) => cell !== '').length < 2) return 0;
  const columns = cells.flatMap((cell) => columnOf(cell) ?? []);
  const hasAddress = cells.some((cell) => addressRank(cell) > 0);
  const hasName = columns.some((each) => each !== 'id' && each !== 'other');
  return hasName || (hasAddress && columns.length > 0)
    ? columns.length + Number(hasAddress) : 0;
}

export class Table {
  readonly #header: Header;
  readonly #columns: readonly (Column | undefined)[];
  /** The indexes of the columns that make up a learner's name, and of the
   *  columns that can hold a repository address. */
  readonly #names: readonly number[];
  readonly #addresses: readonly number[];

  /** `rows` are the rows below the header. */
  constructor(header: Header, rows: readonly Row[]) {
    const body = rows.map((row) => cellsOf(row, header.separator));
    const values = header.cells.map((_, i) =>
      body.map((cells) => cells[i] ?? '').filter((cell) => cell !== ''));
    this.#header = header;
    this.#columns = header.cells.map((cell, i) =>
      (values[i]!.length === 0 ? undefined : columnOf(cell)));
    this.#names = nameColumns(this.#columns, values);
    this.#addresses = addressColumns(header.cells, values, this.#names);
  }

  /** A message that tells the teacher which columns of the class list were
   *  used, or undefined if the list has only two columns. */
  get summary(): string | undefined {
    const { cells } = this.#header;
    if (cells.filter((cell) => cell !== '').length <= 2) return undefined;
    const quoted = (indexes: readonly number[], word: string): string =>
      indexes.map((i) => `"${cells[i]!}"`).join(` ${word} `);
    const names = this.#names.length > 0
      ? `names are taken from ${quoted(this.#names, 'and')}`
      : 'no column is headed "Name", so names are guessed';
    return this.#addresses.length === 0 ? names
      : `${names}, and addresses from ${quoted(this.#addresses, 'or')}`;
  }

  repeatsHeader(row: Row): boolean {
    return row.text.trim() === this.#header.row.text.trim();
  }

  /** Reads the learner's name and repository address from a row. The name may
   *  be ''. Returns undefined if the row cannot describe a learner. */
  learnerIn(row: Row): RosterEntry | undefined {
    const cells = cellsOf(row, this.#header.separator);
    const at = this.#addresses.find((i) => mayBeAddress(cells[i] ?? ''));
    if (at === undefined && this.#isMisaligned(cells)) return guessLearner(row);
    const address = at === undefined ? '' : cells[at]!;
    const name = joinedName(this.#names.map((i) => cells[i] ?? ''));
    return { name: name || this.#otherName(cells), address };
  }

  /** Whether a row has a repository address, but not in the column that the
   *  header names. This happens if a name has an unquoted comma, or if the line
   *  was typed by hand. */
  #isMisaligned(cells: readonly string[]): boolean {
    if (cells.length === 1) return /[/\\]|@\S+:/.test(cells[0]!);
    const [expected = 0] = this.#addresses;
    return cells.some((cell, i) => isClearAddress(cell) && (
      this.#names.includes(i) || (this.#header.cells[i] ?? '') === ''
      || (i > expected && cells[expected] !== '')));
  }

  /** Finds a name in a row whose name columns are empty or unknown. */
  #otherName(cells: readonly string[]): string {
    const filled = (keeps: (i: number) => boolean): string[] =>
      cells.filter((cell, i) => cell !== '' && !isRemote(cell)
        && !this.#addresses.includes(i) && keeps(i));
    if (this.#names.length > 0) {
      const of = (column: Column): string | undefined =>
        filled((i) => this.#columns[i] === column)[0];
      return of('name') ?? of('username') ?? of('id') ?? '';
    }
    const [address = 0] = this.#addresses;
    const isBefore = (i: number): boolean => address === 0 || i < address;
    return guessName(filled((i) => isBefore(i) && this.#columns[i] !== 'other'))
      || (filled((i) => this.#columns[i] === 'id')[0] ?? '')
      || guessName(filled(isBefore));
  }
}

/** Chooses the leftmost columns that give a complete name: a full name, a
 *  username, or a first and last name. In a header such as `Name, Surname`,
 *  `Name` is taken to be the missing part, here the first name. */
function nameColumns(
  columns: readonly (Column | undefined)[],
  values: readonly (readonly string[])[],
): number[] {
  const parts = NAME_PARTS.map((part) => columns.indexOf(part))
    .filter((i) => i >= 0);
  const name = columns.indexOf('name');
  const hasBoth = columns.includes('first') && columns.includes('last');
  const full = name < 0 ? [] : [name];
  const choices = hasBoth ? [parts, full] : [[...full, ...parts]];
  const user = columns.indexOf('username');
  // Do not take names from a "Username" column that holds numbers or email
  // addresses. Google Forms puts email addresses under that heading.
  if (user >= 0 && !values[user]!.some(isNumberOrEmail)) choices.push([user]);
  return choices.filter((choice) => choice.length > 0)
    .map((choice) => choice.toSorted((a, b) => a - b))
    .toSorted((a, b) => a[0]! - b[0]!)[0] ?? [];
}

/** Chooses the repository columns. Of the columns that contain addresses, those
 *  with the most likely headings win. */
function addressColumns(
  headings: readonly string[],
  values: readonly (readonly string[])[],
  names: readonly number[],
): number[] {
  const ranks = headings.map(addressRank);
  const containing = (test: (cell: string) => boolean): number[] =>
    [...headings.keys()].filter((i) =>
      ranks[i]! >= 0 && !names.includes(i) && values[i]!.some(test));
  const clear = containing(isClearAddress);
  const found = clear.length > 0 ? clear : containing(mayBeAddress);
  const best = Math.max(...found.map((i) => ranks[i]!));
  return found.filter((i) => ranks[i] === best);
}

/** Joins the parts of a name, unless one cell already has all of them. */
function joinedName(cells: readonly string[]): string {
  const filled = cells.filter((cell) => cell !== '');
  const full = filled.find((cell) => cell.includes(' ') && filled.every(
    (part) => ` ${cell.replaceAll(',', '')} `.includes(` ${part} `)
      || part === cell));
  return full ?? filled.join(' ');
}
