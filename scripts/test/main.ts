// The test runner behind `npm run check`, `npm test` and `npm run test:long`.
// docs/testing.md describes these three tiers. The last line of the output is
// "N passed, N failed", followed by ", N skipped" if any tests were skipped.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ROOT, say } from '../say.mjs';
import { browserJobs } from './browser-jobs.ts';
import { changedSince } from './changes.ts';
import type { Context } from './context.ts';
import { isFile } from './files.ts';
import { KEYS_FILE, readKeys, updateKeys } from './keys.ts';
import { exerciseJobs, suiteJobs } from './node-jobs.ts';
import { readOptions, USAGE, UsageError } from './options.ts';
import type { Options } from './options.ts';
import { finalLines, jobLines, timesOf } from './report.ts';
import { NOTHING } from './results.ts';
import type { Skip } from './results.ts';
import { runJobs } from './scheduler.ts';
import type { Finished, Job } from './scheduler.ts';
import { everything, isUnknown, selectFor } from './selection.ts';
import type { Selection } from './selection.ts';
import { lintJobs, typeJobs } from './static-jobs.ts';

const TIMES_FILE = 'test-results/times.json';
const SILENCE_MS = 60_000;

/** Returns the files changed since the commit `since`. By default, returns the
 *  uncommitted changes, or the last commit's if there are none. */
function changedFiles(since: string | undefined): string[] {
  try {
    const changed = changedSince(since ?? 'HEAD');
    const isClean = changed.every((path) => path === KEYS_FILE);
    return since === undefined && isClean ? changedSince('HEAD~') : changed;
  } catch (error) {
    const { stderr, message } = error as Error & { stderr?: string };
    throw new UsageError(`git could not list the changed files: ${
      (stderr || message).trim()}`);
  }
}

function select(
  { changed, since }: Options,
): { selection: Selection; leftOut: readonly Skip[] } {
  if (!changed) return { selection: everything(), leftOut: [] };
  const paths = changedFiles(since);
  const unknown = paths.find(isUnknown);
  say(unknown === undefined
    ? `Checking ${paths.length} changed file${paths.length === 1 ? '' : 's'}.`
    : `${unknown} has changed and may affect anything, so all tests run.`);
  return selectFor(paths);
}

/** Orders the jobs. Cheap checks come first. The browser tests take longest, so
 *  they start next, while the other cores work through the rest. */
function plan(context: Context, selection: Selection): Job[] {
  const types = typeJobs(context, selection.checksSiteTypes);
  const siteTypes = types.filter(({ title }) => title === 'types of site');
  const suites = suiteJobs(context, selection.nodeTests);
  const browser = browserJobs(context, selection, siteTypes);
  return [
    ...lintJobs(context), ...types,
    ...suites.filter(({ phase }) => phase === 'tidy'),
    ...browser.fixture,
    ...suites.filter(({ phase }) => phase !== 'tidy'),
    ...browser.course,
    ...exerciseJobs(context, selection.exercises),
  ];
}

/** Keeps only the jobs of the phases chosen with --only, and the jobs that they
 *  depend on. */
function limitTo(jobs: readonly Job[], { only }: Options): Job[] {
  const wanted = new Set(jobs.filter(({ phase }) => only.includes(phase)));
  for (const { needs = [] } of wanted) {
    for (const need of needs) wanted.add(need);
  }
  return jobs.filter((job) => wanted.has(job));
}

/** Runs the jobs and prints their results. Input hashes are stored as each job
 *  finishes, so that an interrupted run does not lose them. */
async function runAndReport(
  jobs: readonly Job[], { cores, bail }: Context, startMs: number,
): Promise<Finished[]> {
  const heartbeat = setInterval(() => say('        still running'), SILENCE_MS);
  const finished = await runJobs(jobs, {
    cores, bail,
    onFinished: (job) => {
      heartbeat.refresh();
      if (job.keys !== undefined) updateKeys(job.keys);
      say(jobLines(job, startMs + performance.now()).join('\n'));
    },
  });
  clearInterval(heartbeat);
  return finished;
}

function writeTimes(finished: readonly Finished[]): void {
  const path = join(ROOT, TIMES_FILE);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${JSON.stringify(timesOf(finished), null, 2)}\n`);
}

async function test(options: Options, scratch: string): Promise<number> {
  const stored = readKeys();
  const gone = Object.keys(stored)
    .filter((name) => !isFile(name) && !isFile(`${name}/exercise.yaml`));
  updateKeys(Object.fromEntries(gone.map((name) => [name, null])));
  const context = {
    isLong: options.long, usesCache: options.cache, bail: options.bail,
    scratch,
    keys: options.cache ? stored : {}, cores: availableParallelism(),
  };
  const { selection, leftOut } = select(options);
  const planned = plan(context, selection);
  const jobs = limitTo(planned, options);
  const installMs = Number(process.env['CLUSTERWRIGHT_INSTALL_MS'] ?? 0);
  const finished: Finished[] = [
    { ...NOTHING, phase: 'setup', title: 'install', ms: installMs },
    ...await runAndReport(jobs, context, installMs),
  ];
  writeTimes(finished);
  const minutes = (installMs + performance.now()) / 60_000;
  const hasNewKeys = JSON.stringify(readKeys()) !== JSON.stringify(stored);
  say(finalLines(finished, [
    ...leftOut,
    ...planned.filter((job) => !jobs.includes(job))
      .map(({ title }) => ({ name: title, reason: 'left out by --only' })),
  ], [
    ...hasNewKeys ? [`${KEYS_FILE} was updated. Commit it.`] : [],
    `Took ${minutes.toFixed(1)} minutes. All times are in ${TIMES_FILE}.`,
  ]).join('\n'));
  return finished.some(({ failed }) => failed > 0) ? 1 : 0;
}

const scratch = mkdtempSync(join(tmpdir(), 'clusterwright-'));
try {
  const options = readOptions(process.argv.slice(2));
  if (options.help) say(USAGE);
  else process.exitCode = await test(options, scratch);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`${error.message}\n\n${USAGE}\n`);
  process.exitCode = 2;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
