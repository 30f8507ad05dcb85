// Splits a class list into rows and cells, and recognizes repository addresses.
// A list may mix CSV rows, plain `name address` lines and # comments, so a CSV
// parser alone cannot read it.

export interface Row {
  /** The line of the class list on which the row starts, counted from 1. */
  readonly line: number;
  /** The row's text without its # comment. A quoted cell may span lines. */
  readonly text: string;
  /** True for a row such as `#,Name,…`, which could be a header or a
   *  comment. */
  readonly startsWithHash: boolean;
}

/** Matches https://… and git@host:… */
export const REMOTE
  = '[a-z][a-z+.-]*://[^\\s,;]+|[^\\s@,;:/]+@[^\\s:,;/]+:[^\\s,;]+';
const IS_REMOTE = new RegExp(`^(?:${REMOTE})$`, 'i');
const ROOTED_PATH = /^(?:\.{0,2}|~|[a-z]:)[/\\]/i;
/** Matches dates, timestamps and scores: 12/1/2026 10:15 AM, 9/10. */
const DATE = new RegExp('^\\d{1,4}[/.-]\\d{1,4}'
  + '(?:[\\d\\s/.:,+TZ-]|[AP]M|GMT|UTC|[A-Z]{1,3}T)*$', 'i');

const SEPARATORS = ['\t', ';', ','];
/** Matches an empty row, and the code fence of a list pasted from Markdown. */
const BLANK = /^(?:```\w*)?[\s,;"]*$/;
const QUOTED = '(?<=(?:^|[\\n,;\\t]) *)"(?:[^"]|"")*"(?=[\\s,;]|$)';
const ROW = new RegExp(` *#.*|(?:${QUOTED}|[^\\n])+|\\n`, 'g');

/** Splits the list into rows, dropping comments and empty rows. */
export function rowsOf(list: string): Row[] {
  const rows: Row[] = [];
  let line = 1;
  for (const [raw] of list.replace(/\r\n?/g, '\n').matchAll(ROW)) {
    const startsWithHash = /^#[,;\t]/.test(raw);
    const text = startsWithHash ? raw : withoutComment(raw);
    if (!BLANK.test(text)) rows.push({ line, text, startsWithHash });
    line += raw.split('\n').length - 1;
  }
  return rows;
}

/** Strips a trailing # comment. A # inside a cell before the address, as in
 *  `Group #2`, does not start a comment. */
function withoutComment(raw: string): string {
  const text = masked(raw);
  for (const { index } of text.matchAll(/(?<=^|\s)#/g)) {
    const before = raw.slice(0, index);
    const isInCell = /^#(?:\d+|N\/A)?"?[,;\t]/.test(raw.slice(index))
      && before.trim() !== '' && !/:\/\/|@\S+:/.test(before);
    if (!isInCell) return before;
  }
  return raw;
}

/** Blanks out quoted cells, keeping every other character at its index. */
function masked(text: string): string {
  return text.replace(new RegExp(QUOTED, 'g'),
    (cell) => '"'.repeat(cell.length));
}

/** Lists the separators that occur outside quotes, the most likely first. */
export function separatorsOf({ text }: Row): string[] {
  const outside = masked(text);
  return SEPARATORS.filter((each) => outside.includes(each));
}

/** Splits a row into cells, keeping empty ones so that columns line up. */
export function cellsOf({ text }: Row, separator: string): string[] {
  let start = 0;
  return masked(text).split(separator).map(({ length }) => {
    const cell = text.slice(start, start + length);
    start += length + 1;
    return cell.replaceAll('"', '').replace(/\s*[\n\t]\s*/g, ' ').trim();
  });
}

export function isRemote(cell: string): boolean {
  return IS_REMOTE.test(cell);
}

/** Whether a cell is certainly a repository address. `a/b` is ambiguous. */
export function isClearAddress(cell: string): boolean {
  return isRemote(cell) || ROOTED_PATH.test(cell);
}

export function mayBeAddress(cell: string): boolean {
  return isRemote(cell) || (/[/\\]/.test(cell) && !isDate(cell));
}

export function isDate(cell: string): boolean {
  return DATE.test(cell);
}
