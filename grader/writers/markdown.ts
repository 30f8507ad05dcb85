// A Markdown report for a class: each learner's points, and where they are
// stuck.

import type { CheckResult } from '../verdict/verdict.ts';
import { firstTrouble } from '../verdict/verdict.ts';
import { ERROR_WORDS, GATE_WORDS } from '../verdict/messages.ts';
import { cleanLine, unsteering } from './clean.ts';
import type { Graded } from './graded.ts';
import { keySentence } from './seed-key.ts';
import { firstReason } from './list.ts';
import { grouped, tableOf } from './class-table.ts';
import { totalOf } from './test-results.ts';

export function markdown(all: readonly Graded[]): string {
  const { exercises, rows } = tableOf(all);
  const total = totalOf(all.map(({ verdict }) => verdict));
  const passed = all.filter(({ verdict }) => verdict.status === 'pass').length;
  return unsteering([
    '# Results', '',
    `${passed} of ${all.length} passed, ${total.points} of ${
      total.pointsMax} points. ${keySentence(all)}`, '',
    ...tableLines(['Submission', ...exercises, 'Points'],
      rows.map(({ submission, cells, points, pointsMax }) => [
        text(submission), ...cells.map(cellOf), `${points} / ${pointsMax}`,
      ])),
    // Summarize where the class is stuck only if there are several learners.
    // For one learner, the list of failure reasons is enough.
    ...rows.length > 1 ? stuckLines(all, exercises) : [],
    ...reasonLines(all),
    ...noteLines(all),
  ].join('\n'));
}

function cellOf(cell: Graded | undefined): string {
  if (cell === undefined) return '';
  const { problem, verdict: { status, points, pointsMax } } = cell;
  if (problem !== undefined) return '–';
  return `${status === 'pass' ? '✓' : '✗'} ${points} / ${pointsMax}`;
}

/** Tabulates the learners' first failures, most common first, to show what the
 *  class has not understood. */
function stuckLines(
  all: readonly Graded[], exercises: readonly string[],
): string[] {
  const rows = exercises.flatMap((slug) => {
    const judged = all.filter(({ problem, verdict }) =>
      problem === undefined && verdict.exercise === slug);
    const first = grouped(judged, ({ verdict }) =>
      firstTrouble(verdict)?.id);
    return [...first].flatMap(([id, stuck]) => (id === undefined ? [] : [{
      slug, id, count: stuck.length, of: judged.length,
      sentence: sentenceOf(id, stuck[0]!.verdict.checks),
    }]));
  }).sort((a, b) => b.count / b.of - a.count / a.of);
  if (rows.length === 0) return [];
  return ['', '## Where they are stuck', '',
    ...tableLines(['Exercise', 'What fails first', 'Learners'],
      rows.map(({ slug, sentence, count, of }) =>
        [slug, text(sentence), `${count} of ${of}`]))];
}

function sentenceOf(id: string, checks: readonly CheckResult[]): string {
  const words: Readonly<Record<string, string>> = {
    ...ERROR_WORDS, ...GATE_WORDS,
  };
  return checks.find((check) => check.id === id)?.sentence
    ?? (Object.hasOwn(words, id) ? words[id]! : id);
}

function reasonLines(all: readonly Graded[]): string[] {
  const rows = all.flatMap(({ submission, problem, verdict }) => {
    const why = problem ?? firstReason(verdict);
    return why === undefined ? []
      : [[text(submission), verdict.exercise, code(why)]];
  });
  if (rows.length === 0) return [''];
  return ['', '## First reasons', '',
    ...tableLines(['Submission', 'Exercise', 'Why'], rows), ''];
}

/** Tabulates the grader's notes, such as which file was graded. */
function noteLines(all: readonly Graded[]): string[] {
  const rows = all.flatMap(({ submission, note, verdict }) =>
    (note === undefined ? []
      : [[text(submission), verdict.exercise, code(note)]]));
  return rows.length === 0 ? [] : ['## Notes', '',
    ...tableLines(['Submission', 'Exercise', 'Note'], rows), ''];
}

function tableLines(
  head: readonly string[], rows: readonly (readonly string[])[],
): string[] {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`);
}

/** Escapes text so that Markdown does not render markup, links or images. */
function text(value: string): string {
  return cleanLine(value).replace(/[\\`*_{}[\]()#+\-!|~$:@]/g, '\\$&')
    .replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Formats learner output as inline code, so that it cannot trigger @mentions
 *  or link to issues. */
function code(value: string): string {
  const line = cleanLine(value).replaceAll('|', '\\|');
  const runs = line.match(/`+/g) ?? [];
  if (runs.length === 0) return `\`${line}\``;
  // The delimiter must be longer than any run of backticks in the text.
  const fence = '`'.repeat(1 + Math.max(...runs.map(({ length }) => length)));
  return `${fence} ${line} ${fence}`;
}
