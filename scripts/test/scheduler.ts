// Runs the test runner's jobs in parallel, one per core, starting them in the
// order in which they are listed.
import { failedBy, NOTHING } from './results.ts';
import type { Result } from './results.ts';

export const PHASES = [
  'lint', 'types', 'tidy', 'node', 'exercises', 'build', 'browser',
] as const;
export type Phase = typeof PHASES[number];

export interface Job {
  readonly phase: Phase;
  readonly title: string;
  /** Jobs that have to pass first. Each is listed before this one. */
  readonly needs?: readonly Job[];
  /** Runs the job. `signal` asks it to stop because another job has failed. */
  readonly run: (signal: AbortSignal) => Promise<Result>;
}

export interface Finished extends Result {
  readonly phase: Phase | 'setup';
  readonly title: string;
  readonly ms: number;
}

export interface Schedule {
  readonly cores: number;
  /** Whether the first failure ends the run. */
  readonly bail: boolean;
  readonly onFinished: (finished: Finished) => void;
}

function skipped({ title }: Job, reason: string): Result {
  return { ...NOTHING, skipped: 1, skips: [{ name: title, reason }] };
}

/** Returns the results in the order in which the jobs finished. */
export async function runJobs(
  jobs: readonly Job[], { cores, bail, onFinished }: Schedule,
): Promise<Finished[]> {
  const waiting = new Set(jobs);
  const running = new Set<Promise<void>>();
  const finished = new Map<Job, Finished>();
  const passed = new Set<Job>();
  const stop = new AbortController();

  async function resultOf(job: Job): Promise<Result> {
    const stopped = skipped(job, 'the run stopped at its first failure');
    if (stop.signal.aborted) return stopped;
    const missing = job.needs?.find((need) => !passed.has(need));
    if (missing) return skipped(job, `"${missing.title}" did not pass`);
    const result = await job.run(stop.signal)
      .catch((error: unknown) => failedBy({ error: String(error) }));
    if (stop.signal.aborted) return stopped;
    if (result.failed === 0) passed.add(job);
    return result;
  }

  async function runJob(job: Job): Promise<void> {
    const startedAt = performance.now();
    const result = await resultOf(job);
    const { phase, title } = job;
    const done = { ...result, phase, title, ms: performance.now() - startedAt };
    finished.set(job, done);
    if (!stop.signal.aborted) onFinished(done);
    if (bail && result.failed > 0) stop.abort();
  }

  while (waiting.size > 0 || running.size > 0) {
    const next = [...waiting].find(({ needs = [] }) =>
      needs.every((need) => finished.has(need)));
    if (next !== undefined && running.size < cores) {
      waiting.delete(next);
      const run: Promise<void> = runJob(next)
        .finally(() => running.delete(run));
      running.add(run);
    } else if (running.size > 0) await Promise.race(running);
    else throw new Error('a job needs another that is not in the list');
  }
  return [...finished.values()];
}
