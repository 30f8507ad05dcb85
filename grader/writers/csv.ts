// A class for a spreadsheet: a row a learner, a column an exercise, the sum,
// and why something is missing.

import { cleanLine, unsteering } from './clean.ts';
import { mayBeConverted } from './spreadsheet-text.ts';
import { tableOf } from './table.ts';

/** Excel takes a file without it for one of an old code page. */
const MARK = '\ufeff';

export function csv(all: Parameters<typeof tableOf>[0]): string {
  const { exercises, rows } = tableOf(all);
  const lines = [
    ['submission', ...exercises, 'points', 'of', 'note'],
    ...rows.map(({ submission, cells, points, pointsMax }) => [
      submission, ...cells.map((cell) => cell?.verdict.points ?? ''),
      points, pointsMax,
      [...nameNote(submission), ...notesOf(cells)].join('; '),
    ]),
  ];
  return MARK + unsteering(lines
    .map((cells) => `${cells.map(cellOf).join(',')}\r\n`).join(''));
}

type Cells = ReturnType<typeof tableOf>['rows'][number]['cells'];

/** What somebody has to look at: nothing was there, it did not run, nobody
 *  could judge, or it took a guess to find the file. */
function notesOf(cells: Cells): readonly string[] {
  return cells.flatMap((cell) => {
    const { problem, note, verdict } = cell ?? {};
    const { kind, message } = verdict?.error ?? {};
    const why = problem
      ?? (kind === 'grader' ? `not judged: ${message}` : message);
    return [why, note].filter((each) => each !== undefined)
      .map((each) => `${verdict!.exercise}: ${each}`);
  });
}

/** In the middle of a text a name can stand as it is in all other files. */
function nameNote(submission: string): readonly string[] {
  const name = cleanLine(submission);
  return FORMULA.test(name) || mayBeConverted(name)
    ? [`the name is ${submission}`] : [];
}

/** How a formula begins, for a spreadsheet. It makes an error of -jan, too. */
const FORMULA = /^[=+\-@]/;

/** A text that begins like a formula gets an apostrophe, which spreadsheets
 *  take for "this is text". */
function cellOf(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = cleanLine(value).replace(FORMULA, "'$&");
  return /[",;\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
