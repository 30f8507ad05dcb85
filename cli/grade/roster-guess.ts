// Guesses which cells in a row of a class list are the learner's name and
// repository address. This is used when no header describes the columns.

import {
  cellsOf, isClearAddress, isDate, isRemote, mayBeAddress, REMOTE, separatorsOf,
} from './roster-rows.ts';
import type { Row } from './roster-rows.ts';

export interface RosterEntry {
  readonly name: string;
  /** The repository address, or '' if the list has none for this learner. */
  readonly address: string;
}

const REMOTE_AT_END = new RegExp(`(?:^|\\s)(${REMOTE})$`, 'i');
/** Matches a path, which may contain spaces. */
const PATH_AT_END = /(?:^|\s)([^\s/\\]*[/\\].*)$/;

/** Splits a row into cells, guessing the separator. Returns undefined if the
 *  row has no separator. */
export function guessCells(row: Row): string[] | undefined {
  const splits = separatorsOf(row).map((each) => cellsOf(row, each));
  return splits.find((cells) => cells.some(isRemote)) ?? splits[0];
}

/** Guesses the learner's name and repository address in a row. The name may be
 *  ''. Returns undefined if the row cannot describe a learner. */
export function guessLearner(row: Row): RosterEntry | undefined {
  const cells = guessCells(row)?.filter((cell) => cell !== '');
  const at = addressColumn(cells ?? []);
  if (cells !== undefined && at >= 0) {
    const name = guessName(at > 0 ? cells.slice(0, at) : cells.slice(1));
    return { name, address: cells[at]! };
  }
  const plain = row.text.replaceAll('"', '').trim();
  const hasUrl = plain.includes('://');
  const found = REMOTE_AT_END.exec(plain)
    ?? (cells === undefined && !hasUrl ? PATH_AT_END.exec(plain) : null);
  if (found !== null) {
    return { name: plain.slice(0, found.index).trim(), address: found[1]! };
  }
  return cells === undefined || hasUrl ? undefined
    : { name: guessName(cells), address: '' };
}

/** Returns the index of the cell with a repository address, or -1. */
export function addressColumn(cells: readonly string[]): number {
  const remote = cells.findIndex(isRemote);
  if (remote >= 0) return remote;
  // In `Lovelace, Ada https://…` the comma is part of the name.
  if (/\s[a-z]+:\/\/\S+$/.test(cells.at(-1) ?? '')) return -1;
  const rooted = cells.findIndex((cell, i) => i > 0 && isClearAddress(cell));
  return rooted >= 0 ? rooted
    : cells.findIndex((cell, i) => i > 0 && mayBeAddress(cell));
}

/** Guesses the learner's name from a row's cells. Row numbers, dates and email
 *  addresses are used only as a last resort. Two consecutive capitalized words
 *  are treated as a first and a last name. */
export function guessName(cells: readonly string[]): string {
  const undated = cells.filter((cell) => !isDate(cell));
  const [name = undated[0] ?? cells[0] ?? '', next = ''] =
    undated.filter((cell) => !isNumberOrEmail(cell));
  const areParts = [name, next].every((part) =>
    /^\p{Lu}[\p{L}'’-]+$/u.test(part.normalize('NFC')));
  return areParts ? `${name} ${next}` : name;
}

export function isNumberOrEmail(cell: string): boolean {
  return /^\d+\.?$|@/.test(cell);
}
