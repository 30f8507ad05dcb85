// What the learner's lines had in hand each time they ran: read out of a run
// that was played with a probe behind each statement.

import type { Millis } from '@clusterwright/engine';
import type { Run } from '../kit/check.ts';

export interface Moment {
  /** Virtual time. */
  readonly at: Millis;
  readonly values: readonly (readonly [name: string, value: string])[];
  /** What it decided by, or gave back. */
  readonly result?: string;
}

export interface LineValues {
  readonly line: number;
  /** The last line of the statement. */
  readonly to: number;
  /** How often it ran. */
  readonly count: number;
  /** All, or the first and the last few. */
  readonly moments: readonly Moment[];
}

const MARK = '\u0002';
/** Of each line, at the beginning and at the end. */
const KEPT = 3;

/** As grader/sandbox/value-probe.ts says it. */
interface Said extends Omit<LineValues, 'moments'> {
  readonly had: readonly Omit<Moment, 'at'>[];
}

/** In the order in which the lines ran first. */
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

/** Of the statements that a line belongs to, the innermost. */
export function valuesAt(
  lines: readonly LineValues[], at: number,
): LineValues | undefined {
  return lines.filter(({ line, to }) => line <= at && at <= to)
    .toSorted((a, b) => b.line - a.line || a.to - b.to)[0];
}

/** 'pod = Pod ferry/web', '→ true' */
export function wordsOf({ values, result }: Moment): string[] {
  return [
    ...values.map(([name, value]) => `${name} = ${value}`),
    ...result === undefined ? [] : [`→ ${result}`],
  ];
}

/** It comes out of a learner's realm, so it may say anything. */
function readSaid(text: string): readonly Said[] {
  try {
    const said = JSON.parse(text.slice(MARK.length)) as unknown;
    return Array.isArray(said) ? said.filter(isSaid) : [];
  } catch {
    return [];
  }
}

function isSaid(each: unknown): each is Said {
  const { line, to, count, had } = (each ?? {}) as Partial<Said>;
  return [line, to, count].every(Number.isSafeInteger)
    && Array.isArray(had) && had.every(isMoment);
}

function isMoment(each: unknown): boolean {
  const { values, result = '' } = (each ?? {}) as Partial<Moment>;
  return typeof result === 'string' && Array.isArray(values)
    && values.every((pair) => Array.isArray(pair) && pair.length === 2
      && pair.every((text) => typeof text === 'string'));
}
