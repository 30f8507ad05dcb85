// Deadlines for a process that runs learner code. A correct answer may be slow
// on a busy computer, so the deadlines count CPU time if the operating system
// reports it.

import { readFileSync } from 'node:fs';
import type { WallClock } from '../../grader/sandbox/index.ts';

/** A deadline counts CPU time, but it also expires once this multiple of its
 *  duration has passed in real time. */
const PATIENCE = 4;
/** The length of the clock tick in which /proc/PID/stat counts CPU time. */
const TICK_MS = 10;
/** The number of CPU time samples to keep, which is enough to cover the longest
 *  deadline. */
const SAMPLES_MAX = 600;

/** Tracks a process's CPU time, as reported by the operating system. */
export class Work {
  readonly #pid: number | undefined;
  readonly #samples: { readonly at: number; readonly workedMs: number }[] = [];

  constructor(pid: number | undefined) {
    this.#pid = pid;
  }

  /** Records the CPU time used so far, for `since` to look up later. */
  sample(): void {
    const workedMs = processorMs(this.#pid);
    if (workedMs === undefined) return;
    this.#samples.push({ at: performance.now(), workedMs });
    if (this.#samples.length > SAMPLES_MAX) this.#samples.shift();
  }

  /** Returns the CPU milliseconds used since `at`, or Infinity if unknown. */
  since(at: number): number {
    const workedMs = processorMs(this.#pid);
    if (workedMs === undefined) return Infinity;
    const before = this.#samples.findLast((sample) => sample.at <= at);
    return workedMs - (before?.workedMs ?? 0);
  }
}

/** Returns a clock whose timers count the CPU time from `workedSince`. */
export function workClock(workedSince: (at: number) => number): WallClock {
  return {
    after(ms, run) {
      const startedAt = performance.now();
      const look = (): void => {
        const leftMs = ms - workedSince(startedAt);
        const isOver = leftMs <= 0
          || performance.now() - startedAt >= PATIENCE * ms;
        if (isOver) run();
        else timer = setTimeout(look, Math.max(leftMs, ms / 10));
      };
      let timer = setTimeout(look, ms);
      return () => clearTimeout(timer);
    },
  };
}

function processorMs(pid: number | undefined): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // Skip the process name, which is in parentheses and may contain any text.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [user, system] = [Number(fields[11]), Number(fields[12])];
    return (user + system) * TICK_MS;
  } catch {
    return undefined;
  }
}
