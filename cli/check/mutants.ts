// Generates mutants of the solution with Stryker, each with one small change. A
// mutant that still passes reveals a gap in the exercise's checks.

import type { Mutant as Found, StrykerOptions }
  from '@stryker-mutator/api/core';
import type { Logger } from '@stryker-mutator/api/logging';

export interface Mutant {
  /** The name of the Stryker mutator, such as 'EqualityOperator'. */
  readonly kind: string;
  /** The mutated line of the solution, 1-based. */
  readonly line: number;
  readonly text: string;
}

const nothing = (): void => {};
const no = (): boolean => false;
const SILENT: Logger = {
  trace: nothing, debug: nothing, info: nothing, warn: nothing,
  error: nothing, fatal: nothing,
  isTraceEnabled: no, isDebugEnabled: no, isInfoEnabled: no,
  isWarnEnabled: no, isErrorEnabled: no, isFatalEnabled: no,
};

/** Imports the optional Stryker packages. optional-packages.ts checks that they
 *  are installed. */
async function tools() {
  const [{ createInstrumenter }, { commonTokens }, { createInjector }]
    = await Promise.all([
      import('@stryker-mutator/instrumenter'),
      import('@stryker-mutator/api/plugin'),
      import('typed-inject'),
    ]);
  return { createInstrumenter, commonTokens, createInjector };
}

/** Returns all mutants of the solution, sorted by line. */
export async function mutantsOf(solution: string): Promise<Mutant[]> {
  const { createInstrumenter, commonTokens, createInjector } = await tools();
  const instrumenter = createInjector()
    .provideValue(commonTokens.getLogger, () => SILENT)
    .provideValue(commonTokens.logger, SILENT)
    .provideValue(commonTokens.options, {} as StrykerOptions)
    .injectFunction(createInstrumenter);
  const file = { name: 'solution.ts', content: solution, mutate: true };
  const { mutants } = await instrumenter.instrument([file], {
    plugins: [], excludedMutations: [], ignorers: [],
  });
  const starts = [0];
  for (const { index } of solution.matchAll(/\n/g)) starts.push(index + 1);
  const at = ({ line, column }: Found['location']['start']): number =>
    starts[line]! + column;
  return mutants.map(({ mutatorName, replacement, location }) => ({
    kind: mutatorName,
    line: location.start.line + 1,
    text: solution.slice(0, at(location.start)) + replacement
      + solution.slice(at(location.end)),
  })).sort((a, b) => a.line - b.line);
}

/** Formats a mutant's changed lines as a `replace` block for near-misses.txt or
 *  equal-mutants.txt. */
export function changeOf(solution: string, mutant: string): string {
  const [before, after] = [solution.split('\n'), mutant.split('\n')];
  let start = 0;
  while (before[start] === after[start]) start += 1;
  let rest = 0;
  const last = Math.min(before.length, after.length) - start;
  while (rest < last && before.at(-1 - rest) === after.at(-1 - rest)) rest += 1;
  const isOnce = (): boolean => solution.split(
    `\n${before.slice(start, before.length - rest).join('\n')}\n`).length === 2;
  while (start > 0 && !isOnce()) start -= 1;
  const part = (lines: readonly string[]): string =>
    lines.slice(start, lines.length - rest).join('\n');
  return `replace\n${part(before)}\n----\n${part(after)}\n`;
}
