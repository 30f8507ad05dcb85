// Jobs that only read the source: the linter and the type checker.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../say.mjs';
import { recentlyChanged } from './changes.ts';
import { execute } from './context.ts';
import type { Context } from './context.ts';
import { isFile } from './files.ts';
import { commandResult } from './results.ts';
import type { Job, Phase } from './scheduler.ts';

const RECENT_FILES_MAX = 100;
const LINT_CACHE = ['--cache', '--cache-strategy', 'content',
  '--cache-location', 'node_modules/.cache/eslint/'];
/** The compiler of TypeScript 7. It is called by path because the product also
 *  depends on TypeScript 6, for its JavaScript API, and both packages provide a
 *  `tsc` command. */
const TSC = 'node_modules/typescript-native/bin/tsc';

export function commandJob(
  context: Context, phase: Phase, title: string, command: readonly string[],
): Job {
  return {
    phase, title,
    run: async (signal) =>
      commandResult(await execute(context, command, signal)),
  };
}

/** Lints recently changed files first, because a new error is nearly always in
 *  one of them. Linting everything takes about a minute without a cache. */
export function lintJobs(context: Context): Job[] {
  const recent = recentlyChanged()
    .filter((path) => /\.(ts|mjs)$/.test(path) && isFile(path))
    .slice(0, RECENT_FILES_MAX);
  const first = recent.length === 0 ? [] : [commandJob(
    context, 'lint', 'lint recently changed files',
    ['eslint', '--no-warn-ignored', '--', ...recent])];
  return [...first, commandJob(context, 'lint', 'lint',
    ['eslint', ...context.usesCache ? LINT_CACHE : [], '.'])];
}

/** Returns one type-check job per TypeScript project. The engine, the grader
 *  and the exercises are separate projects without Node or DOM types, so that a
 *  stray setTimeout fails to compile. */
export function typeJobs(context: Context, includesSite: boolean): Job[] {
  const projects = ['engine', 'grader', 'exercises', '.', 'site/service-worker',
    // The benchmarks import packages that only `npm run bench` installs.
    ...existsSync(join(ROOT, 'bench', 'node_modules')) ? ['bench'] : []];
  return [
    ...projects.map((project) => commandJob(context, 'types',
      `types of ${project === '.' ? 'cli and scripts' : project}`,
      ['node', TSC, '-p', project])),
    ...includesSite ? [commandJob(context, 'types', 'types of site',
      ['astro', 'check', '--tsconfig', 'site/tsconfig.json'])] : [],
  ];
}
