// Class results as CSV: one row per learner, with a column per exercise, the
// total, and notes on any problems.

import { cleanLine, unsteering } from './clean.ts';
import { mayBeConverted } from './spreadsheet-text.ts';
import { tableOf } from './class-table.ts';

/** A byte order mark. Without it, Excel assumes a legacy code page. */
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

/** Returns notes for the teacher: a file was missing or did not run, grading
 *  failed, or the grader had to guess which file to use. */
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

/** If a spreadsheet might alter the learner's name, returns a note that repeats
 *  the name verbatim. */
function nameNote(submission: string): readonly string[] {
  const name = cleanLine(submission);
  return FORMULA.test(name) || mayBeConverted(name)
    ? [`the name is ${submission}`] : [];
}

/** Matches text that a spreadsheet would treat as a formula, even '-jan'. */
const FORMULA = /^[=+\-@]/;

/** Formats a cell. A leading apostrophe keeps text from being run as a
 *  formula. */
function cellOf(value: string | number): string {
  if (typeof value === 'number') return String(value);
  const text = cleanLine(value).replace(FORMULA, "'$&");
  return /[",;\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
