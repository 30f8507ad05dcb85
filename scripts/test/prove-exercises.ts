// The child process in which the test runner runs the exercises' self-tests
// (proofs). It takes exercise slugs as arguments, and writes its result to the
// file named by CLUSTERWRIGHT_REPORT. Exercises share the process so that the
// engine is loaded and warmed up only once.
import { writeFileSync } from 'node:fs';
import { LONG, SHORT } from '../../cli/check/exercise-self-tests.ts';
import { loadExercise } from '../../cli/course/exercises.ts';
import { TextJudge } from '../../cli/judging/judging.ts';
import { say } from '../say.mjs';
import { proveExercise } from './exercise-proofs.ts';
import { readKeys } from './keys.ts';
import { failedBy, merge } from './results.ts';
import type { Result } from './results.ts';

const isLong = process.env['CLUSTERWRIGHT_LONG'] === '1';
const isUncached = process.env['CLUSTERWRIGHT_NO_CACHE'] === '1';

async function prove(slug: string): Promise<Result> {
  say(`running ${slug}`);
  const startedAt = performance.now();
  // Grade on one core, because the test runner keeps the others busy.
  const judge = new TextJudge(1);
  try {
    const result = await proveExercise(await loadExercise(slug),
      { judge, progress: () => {} },
      isLong ? LONG : SHORT, isUncached ? {} : readKeys());
    for (const { name, error } of result.failures ?? []) {
      say(`  failed: ${name}\n${error?.replace(/^/gm, '    ')}`);
    }
    const ms = performance.now() - startedAt;
    return { ...result, timings: [{ name: `exercise ${slug}`, ms }] };
  } catch (error) {
    say((error as Error).stack ?? String(error));
    return failedBy({ place: slug, error: String(error) });
  } finally {
    judge.close();
  }
}

const results: Result[] = [];
for (const slug of process.argv.slice(2)) results.push(await prove(slug));
writeFileSync(process.env['CLUSTERWRIGHT_REPORT']!,
  JSON.stringify(merge(results)));
