// Formats failures like compiler errors, so that editors can jump to the line.

import { cleanLine } from '@clusterwright/grader';
import type { Verdict } from '@clusterwright/grader';

/** The pattern with which an editor parses these lines. */
export const PROBLEM = /^(.+):(\d+):(\d+): (error|warning): (.+)$/;

/** Returns one line per failed check, such as
 *  'work/first-loop/keep-one.ts:16:1: error: expected …'. A failure without a
 *  location is reported at line 1. */
export function problemLines(
  { error, gates, checks }: Verdict, file: string,
): string[] {
  const at = (line: string | number, text: string): string =>
    `${file}:${line}:1: error: ${cleanLine(text)}`;
  if (error !== undefined) {
    const [, line = 1] = /:(\d+)$/.exec(error.where ?? '') ?? [];
    return [at(line, error.message)];
  }
  const isWrong = ({ status }: { readonly status: string }): boolean =>
    status === 'fail' || status === 'error';
  return [
    ...gates.filter(isWrong).map(({ message }) => at(1, message)),
    ...checks.filter(isWrong).map(({ lens, sentence, message }) =>
      at(lens?.line ?? 1, `${sentence} ${message}`)),
  ];
}
