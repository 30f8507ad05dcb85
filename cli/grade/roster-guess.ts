// Finds the name and the address in a row of a class list by what its cells
// look like. This is for rows whose columns no header describes.

import {
  cellsOf, isClearAddress, isDate, isRemote, mayBeAddress, REMOTE, separatorsOf,
} from './roster-rows.ts';
import type { Row } from './roster-rows.ts';

export interface RosterEntry {
  readonly name: string;
  /** Empty if the list has no address for this learner. */
  readonly address: string;
}

const REMOTE_AT_END = new RegExp(`(?:^|\\s)(${REMOTE})$`, 'i');
/** Matches a path, which may contain spaces. */
const PATH_AT_END = /(?:^|\s)([^\s/\\]*[/\\].*)$/;

/** Returns undefined for a row without separators that has no address. */
export function guessCells(row: Row): string[] | undefined {
  const splits = separatorsOf(row).map((each) => cellsOf(row, each));
  return splits.find((cells) => cells.some(isRemote)) ?? splits[0];
}

/** Returns undefined if the row cannot be a learner's. The name may be ''. */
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

/** Returns -1 if no cell is an address. */
export function addressColumn(cells: readonly string[]): number {
  const remote = cells.findIndex(isRemote);
  if (remote >= 0) return remote;
  // In `Lovelace, Ada https://…` the comma is part of the name.
  if (/\s[a-z]+:\/\/\S+$/.test(cells.at(-1) ?? '')) return -1;
  const rooted = cells.findIndex((cell, i) => i > 0 && isClearAddress(cell));
  return rooted >= 0 ? rooted
    : cells.findIndex((cell, i) => i > 0 && mayBeAddress(cell));
}

/** Skips row numbers, dates and email addresses if there is anything else. Two
 *  capitalized words in a row are taken for a first and a last name. */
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
