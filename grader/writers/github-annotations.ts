// Formats GitHub Actions annotations, one per failed check, which appear next
// to the learner's code. GitHub shows only ten per step and type, so the tenth
// annotation says how many more there are.

import type { Graded } from './graded.ts';
import { cleanLine } from './clean.ts';
import { testsOf } from './test-results.ts';
import type { Test } from './test-results.ts';

const SHOWN_MAX = 9;

export function annotations(all: readonly Graded[]): string {
  const failed = all.flatMap((graded) => testsOf([graded])
    .filter(({ state }) => state === 'failure' || state === 'error')
    .map((test) => lineOf(graded, test)));
  const more = failed.length - SHOWN_MAX;
  const lines = more > 1 ? [
    ...failed.slice(0, SHOWN_MAX),
    `::error title=clusterwright::${more} more: see the summary of this job`,
  ] : failed;
  return lines.map((line) => `${line}\n`).join('');
}

function lineOf({ submission, path, verdict }: Graded, test: Test): string {
  const [, line] = /:(\d+)$/.exec(verdict.error?.where ?? '') ?? [];
  const at = line ?? test.check?.lens?.line;
  const properties = [
    ...path === undefined ? [] : [['file', path]],
    ...path === undefined || at === undefined ? [] : [['line', String(at)]],
    ['title', `${cleanLine(submission)} ${verdict.exercise}: ${
      test.check?.id ?? test.name}`],
  ].map(([name, value]) => `${name}=${escaped(value!)
    .replaceAll(':', '%3A').replaceAll(',', '%2C')}`);
  const told = [test.check?.sentence, test.message].filter(Boolean).join('\n');
  return `::error ${properties.join(',')}::${escaped(told)}`;
}

function escaped(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D')
    .replaceAll('\n', '%0A');
}
