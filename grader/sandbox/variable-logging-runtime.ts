// Records the variable values at each line of instrumented learner code, so
// that they can be shown to the learner. For each instant of virtual time, it
// keeps the first and last few executions of a line, and logs them when the
// instant ends.

import { atEnd, isData, textOf } from './trace-runtime.ts';

const MARK = '\u0002';
/** How many executions of each line to keep at the start and at the end. */
const KEPT = 3;

interface Line {
  readonly line: number;
  /** The last line of the statement. */
  readonly to: number;
  count: number;
  readonly had: unknown[];
}

const lines = new Map<number, Line>();

export function valueProbe<T>(
  line: number,
  to: number,
  names: readonly string[],
  values: () => readonly unknown[],
  ...result: readonly [] | readonly [T]
): T | undefined {
  if (lines.size === 0 && !atEnd(tell)) return result[0];
  let of = lines.get(line);
  if (of === undefined) lines.set(line, of = { line, to, count: 0, had: [] });
  of.count += 1;
  let held: readonly unknown[] = [];
  try {
    held = values();
  } catch {
    // A variable that is not initialized yet has no value to show.
  }
  // Format the values now, because the next statement may mutate them.
  of.had.push({
    values: names.flatMap((name, i) => (
      isData(held[i]) ? [[name, textOf(held[i])]] : [])),
    ...result.length === 0 ? {} : { result: textOf(result[0]) },
  });
  if (of.had.length > 2 * KEPT) of.had.splice(KEPT, 1);
  return result[0];
}

function tell(log: (line: string) => void): void {
  const told = JSON.stringify([...lines.values()]);
  lines.clear();
  log(MARK + told);
}
