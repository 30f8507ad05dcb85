// What the test runner prints: a line for each job as it finishes, and at the
// end the times, what was skipped, what failed, and the counts.
import { stripVTControlCharacters } from 'node:util';
import { sum } from './results.ts';
import type { Counts, Skip, Timing } from './results.ts';
import type { Finished } from './scheduler.ts';

const ERROR_WIDTH_MAX = 120;
const SLOWEST_SHOWN = 10;
const SKIPPED_NAMES_SHOWN = 4;

function duration(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

export function summary({ passed, failed, skipped }: Counts): string {
  const tail = skipped > 0 ? `, ${skipped} skipped` : '';
  return `${passed} passed, ${failed} failed${tail}`;
}

/** Formats the lines for a finished job. They include a failed job's output, so
 *  that it is shown without waiting for the end of the run. */
export function jobLines(job: Finished, elapsedMs: number): string[] {
  const { title, passed, failed, skipped, ms, output = '' } = job;
  const seconds = Math.floor(elapsedMs / 1000);
  const clock = `${Math.floor(seconds / 60)}:${
    String(seconds % 60).padStart(2, '0')}`;
  const status = failed > 0 ? 'FAILED'
    : passed === 0 && skipped > 0 ? 'skipped' : 'ok';
  const counts = passed + skipped > 0 ? `${summary(job)}; ` : '';
  const line = `${clock.padStart(6)}  ${status.padEnd(7)} ${title} (${counts}${
    duration(ms)})`;
  const details = output.replace(/^running .*\n/gm, '').trimEnd();
  return failed > 0 && details !== '' ? [line, details] : [line];
}

export interface Times {
  readonly phases: readonly Timing[];
  /** The time of each test file, exercise and other job, slowest first. */
  readonly items: readonly Timing[];
}

export function timesOf(jobs: readonly Finished[]): Times {
  const phases = new Map<string, number>();
  for (const { phase, ms } of jobs) {
    phases.set(phase, (phases.get(phase) ?? 0) + ms);
  }
  return {
    phases: [...phases].map(([name, ms]) => ({ name, ms })),
    items: jobs
      .flatMap(({ title, ms, timings }) => timings ?? [{ name: title, ms }])
      .sort((a, b) => b.ms - a.ms),
  };
}

function timeLines(timings: readonly Timing[]): string[] {
  return timings.map(({ name, ms }) => `${duration(ms).padStart(8)}  ${name}`);
}

function skipLines(skips: readonly Skip[]): string[] {
  return [...new Set(skips.map(({ reason }) => reason))].flatMap((reason) => {
    const names = skips.filter((skip) => skip.reason === reason)
      .map(({ name }) => name);
    const more = names.length - SKIPPED_NAMES_SHOWN;
    return [
      `${reason}:`,
      ...names.slice(0, SKIPPED_NAMES_SHOWN).map((name) => `  ${name}`),
      ...more > 0 ? [`  and ${more} more`] : [],
    ];
  });
}

/** Returns an error's first non-blank line, truncated if it is long. */
function firstLine(error: string): string | undefined {
  const lines = stripVTControlCharacters(error).split('\n');
  const line = lines.map((each) => each.trim()).find((each) => each !== '');
  if (line === undefined || line.length <= ERROR_WIDTH_MAX) return line;
  return `${line.slice(0, ERROR_WIDTH_MAX - 1)}…`;
}

/** One line for each failure, for a reader who sees only the end of a log. */
export function failureLines(
  jobs: readonly Omit<Finished, 'phase' | 'ms'>[],
): string[] {
  return jobs.filter(({ failed }) => failed > 0).flatMap((job) => {
    const { title, failures = [] } = job;
    if (failures.length === 0) return [title];
    return failures.map(({ place = title, name, error = '' }) =>
      [place, name, firstLine(error)].filter(Boolean).join(': '));
  });
}

function section(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0
    ? [] : ['', heading, ...lines.map((line) => `  ${line}`)];
}

/** Formats the summary at the end of a run. `leftOut` lists the work that was
 *  never scheduled, and each of its entries counts as one skip. */
export function finalLines(
  jobs: readonly Finished[],
  leftOut: readonly Skip[],
  notes: readonly string[],
): string[] {
  const { phases, items } = timesOf(jobs);
  const skips = [...leftOut, ...jobs.flatMap((job) => job.skips ?? [])];
  const total = sum(jobs);
  return [
    ...section('Time by phase, summed over all cores', timeLines(phases)),
    ...section('Slowest items', timeLines(items.slice(0, SLOWEST_SHOWN))),
    ...section('Skipped', skipLines(skips)),
    ...section('Failed', failureLines(jobs)),
    '',
    ...notes,
    summary({ ...total, skipped: total.skipped + leftOut.length }),
  ];
}
