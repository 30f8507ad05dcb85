// Extracts the variable values at each line of the learner's code, from a run
// in which the code was instrumented to log them after each statement.

import type { Millis } from '@clusterwright/engine';
import type { Run } from '../kit/check.ts';

export interface Execution {
  /** The simulated time at which the statement ran. */
  readonly at: Millis;
  readonly values: readonly (readonly [name: string, value: string])[];
  /** The value of the statement's condition, or the value that it returned. */
  readonly result?: string;
}

export interface LineValues {
  readonly line: number;
  /** The last line of the statement. */
  readonly to: number;
  /** How many times the statement ran. */
  readonly count: number;
  /** The values at each execution, or at only the first and last few. */
  readonly moments: readonly Execution[];
}

const MARK = '\u0002';
/** How many executions of each line to keep at the start and at the end. */
const KEPT = 3;

/** The record format that grader/sandbox/variable-logging-runtime.ts logs. */
interface ProbeRecord extends Omit<LineValues, 'moments'> {
  readonly had: readonly Omit<Execution, 'at'>[];
}

/** Returns the recorded values per line, in order of first execution. */
export function valuesIn(run: Run): LineValues[] {
  const lines = new Map<number, LineValues>();
  for (const { actor, at, text } of run.of('says')) {
    if (actor !== run.actor || !text.startsWith(MARK)) continue;
    for (const { line, to, count, had } of readSaid(text)) {
      const before = lines.get(line);
      const moments = [
        ...before?.moments ?? [],
        ...had.map((each) => ({ ...each, at: at / 1000 })),
      ];
      if (moments.length > 2 * KEPT) {
        moments.splice(KEPT, moments.length - 2 * KEPT);
      }
      lines.set(line,
        { line, to, count: count + (before?.count ?? 0), moments });
    }
  }
  return [...lines.values()];
}

/** Returns the values of the innermost statement that contains line `at`. */
export function valuesAt(
  lines: readonly LineValues[], at: number,
): LineValues | undefined {
  return lines.filter(({ line, to }) => line <= at && at <= to)
    .toSorted((a, b) => b.line - a.line || a.to - b.to)[0];
}

/** Formats one execution's values, such as 'pod = Pod ferry/web' and '→
 *  true'. */
export function wordsOf({ values, result }: Execution): string[] {
  return [
    ...values.map(([name, value]) => `${name} = ${value}`),
    ...result === undefined ? [] : [`→ ${result}`],
  ];
}

/** Parses a record logged by the instrumented code. The learner's code could
 *  forge one, so it is untrusted. */
function readSaid(text: string): readonly ProbeRecord[] {
  try {
    const said = JSON.parse(text.slice(MARK.length)) as unknown;
    return Array.isArray(said) ? said.filter(isSaid) : [];
  } catch {
    return [];
  }
}

function isSaid(each: unknown): each is ProbeRecord {
  const { line, to, count, had } = (each ?? {}) as Partial<ProbeRecord>;
  return [line, to, count].every(Number.isSafeInteger)
    && Array.isArray(had) && had.every(isMoment);
}

function isMoment(each: unknown): boolean {
  const { values, result = '' } = (each ?? {}) as Partial<Execution>;
  return typeof result === 'string' && Array.isArray(values)
    && values.every((pair) => Array.isArray(pair) && pair.length === 2
      && pair.every((text) => typeof text === 'string'));
}
