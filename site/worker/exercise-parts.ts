// Exercises as the worker of the page reads them: each is loaded when it is
// judged, never before.
import type { Component } from '../../engine/index.ts';
import { assembleExercise } from '../../grader/judge/assemble.ts';
import type { Check } from '../../grader/kit/check.ts';
import type { Exercise } from '../../grader/exercise/exercise.ts';
import type { Played } from '../../grader/judge/trial-host.ts';

interface Harness {
  readonly harness: (learner: unknown) => Component;
}

const TEXTS = import.meta.glob<string>(
  [
    '/exercises/*/*/exercise.yaml', '/exercises/*/*/worlds.yaml',
    '/exercises/*/*/scenarios/*', '/recordings/milestones/*.yaml',
  ],
  { query: '?raw', import: 'default' },
);
const CHECKS = import.meta.glob<{ readonly checks: readonly Check[] }>(
  '/exercises/*/*/checks.ts',
);
const HARNESSES = import.meta.glob<Harness>('/exercises/*/*/harness.ts');
const SOLUTIONS = import.meta.glob<unknown>('/exercises/*/*/solution.ts');

/** A file of an exercise did not arrive. */
export class NotLoaded extends Error {
  override readonly name = 'NotLoaded';
}

type Files<T> = Readonly<Record<string, () => Promise<T>>>;

function load<T>(files: Files<T>, path: string): Promise<T> {
  return files[path]!().catch((cause: unknown) => {
    throw new NotLoaded(path, { cause });
  });
}

export interface PageExercise {
  readonly exercise: Exercise;
  /** Our solution, for the timeline beside the learner's. */
  readonly reference: Component;
}

const loaded = new Map<string, Promise<PageExercise>>();

/** Loads an exercise once, because the runs of our solution are kept by it. */
export function loadExercise(slug: string): Promise<PageExercise> {
  const known = loaded.get(slug);
  if (known !== undefined) return known;
  const loading = loadAnew(slug);
  loaded.set(slug, loading);
  // A failed download is tried again when somebody asks again.
  loading.catch(() => loaded.delete(slug));
  return loading;
}

async function loadAnew(slug: string): Promise<PageExercise> {
  const folder = Object.keys(CHECKS)
    .map((path) => path.replace(/\/checks\.ts$/, ''))
    .find((path) => path.endsWith(`/${slug}`));
  if (folder === undefined) throw new Error(`there is no exercise "${slug}"`);
  const [{ checks }, { harness }, solution, yaml] = await Promise.all([
    load(CHECKS, `${folder}/checks.ts`),
    load(HARNESSES, `${folder}/harness.ts`),
    load(SOLUTIONS, `${folder}/solution.ts`),
    load(TEXTS, `${folder}/exercise.yaml`),
  ]);
  const made = `${folder}/worlds.yaml`;
  const worlds = Object.hasOwn(TEXTS, made)
    ? await load(TEXTS, made) : undefined;
  const files = await textsBelow(`${folder}/scenarios/`);
  const milestones = await textsBelow('/recordings/milestones/');
  const exercise = assembleExercise({
    folder: folder.slice(1), yaml, worlds, checks, files,
    milestones: (name) => milestones.get(`${name}.yaml`)!,
  });
  return { exercise, reference: harness(solution) };
}

/** An exercise, the stages before it, and our solution: what plays trials. */
export async function loadPlayed(
  slug: string,
): Promise<Pick<Played, 'exercises' | 'reference'>> {
  const { exercise, reference } = await loadExercise(slug);
  const stages = await Promise.all(exercise.spec.earlier.map(loadExercise));
  const earlier = stages.map((stage) => stage.exercise);
  return { exercises: [exercise, ...earlier], reference };
}

async function textsBelow(folder: string): Promise<Map<string, string>> {
  const paths = Object.keys(TEXTS).filter((path) => path.startsWith(folder));
  const texts = await Promise.all(paths.map((path) => load(TEXTS, path)));
  return new Map(paths.map((path, i) =>
    [path.slice(folder.length), texts[i]!]));
}
