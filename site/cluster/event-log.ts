// The cluster page's event log, in which repeated lines are collapsed into one.
/** One line of the event log. */
export interface LogLine {
  /** Milliseconds since t = 0. */
  readonly at: number;
  readonly text: string;
}

/** A log line with the number of times that it was repeated. */
export interface RepeatedLine extends LogLine {
  readonly times: number;
  /** The index in the full event log of this line's earliest occurrence. */
  readonly first: number;
}

const TOLD_MAX = 60;
/** How many neighboring lines to search for a duplicate. Several clients may be
 *  retrying at once, so their lines interleave. */
const REPEATED_WITHIN = 4;

/** Returns the latest log lines up to `at`, newest first, with repeats
 *  collapsed. */
export function lastTold(
  told: readonly LogLine[], at: number,
): readonly RepeatedLine[] {
  const lines: RepeatedLine[] = [];
  for (let index = told.length - 1; index >= 0; index -= 1) {
    const line = told[index]!;
    if (line.at > at) continue;
    const same = lines.findLastIndex(({ text }, i) =>
      text === line.text && i >= lines.length - REPEATED_WITHIN);
    if (same >= 0) {
      const { times } = lines[same]!;
      lines[same] = { ...lines[same]!, times: times + 1, first: index };
    } else if (lines.length === TOLD_MAX) break;
    else lines.push({ ...line, times: 1, first: index });
  }
  return lines;
}
