// The course as the runner sees it: parts, and exercises by slug or number.

import { basename, join } from 'node:path';
import { parseYaml, readExerciseSpec, specFrom } from '@clusterwright/grader';
import type { ExerciseSpec } from '@clusterwright/grader';
import { UsageError } from '../terminal/arguments.ts';
import { didYouMean } from '../terminal/suggest.ts';
import { exerciseFolders } from './load-exercise.ts';
import { namesIn, readText, readTextIfThere, ROOT } from './files.ts';
import { topOf } from './custom-exercises.ts';

/** An exercise's place in the course. */
export interface Place {
  readonly slug: string;
  /** '2.1': its part and where it stands in it. */
  readonly number: string;
  readonly part: number;
  readonly partTitle: string;
  /** 'exercises/02-scheduling/scheduler-filter' */
  readonly folder: string;
  readonly spec: ExerciseSpec;
}

/** All exercises in the course's order. */
export function places(): readonly Place[] {
  const parts = partsThatHold();
  const counts = new Map<string, number>();
  return exerciseFolders().map((folder) => ({ folder, spec: specIn(folder) }))
    .sort((a, b) => a.spec.number - b.spec.number)
    .map(({ folder, spec }) => {
      const id = folder.split('/')[1]!;
      const count = (counts.get(id) ?? 0) + 1;
      counts.set(id, count);
      const at = parts.findIndex((each) => each.id === id);
      const part = at === -1 ? folderNumber(folder) : at;
      return {
        slug: basename(folder), number: `${part}.${count}`, part, folder, spec,
        partTitle: parts[at]?.title ?? id,
      };
    });
}

function specIn(folder: string): ExerciseSpec {
  const path = join(folder, 'exercise.yaml');
  const [data] = parseYaml(readText(topOf(folder), path));
  return readExerciseSpec(data, path);
}

/** Of all its scenarios, the made-up worlds among them. */
export function scenarioNames({ folder }: Pick<Place, 'folder'>): string[] {
  const top = topOf(folder);
  const { scenarios } = specFrom({
    folder, yaml: readText(top, folder, 'exercise.yaml'),
    worlds: readTextIfThere(top, folder, 'worlds.yaml'),
  });
  return scenarios.map(({ name }) => name);
}

interface Part {
  readonly id: string;
  readonly title: string;
}

/** Parts with a lesson or an exercise, counted from 0 as on the page. */
function partsThatHold(): readonly Part[] {
  const text = readTextIfThere(ROOT, 'content', 'parts.yaml') ?? '';
  const [parts = []] = parseYaml(text) as [Part[]?];
  return parts.filter(({ id }) => ['content', 'exercises'].some((top) => (
    namesIn(ROOT, top, id).length > 0
  )));
}

/** 4 of 'exercises/04-failure/node-taint' */
function folderNumber(folder: string): number {
  return Number(folder.split('/')[1]!.slice(0, 2));
}

/** By slug or number. UsageError. */
export function placeNamed(word: string | undefined): Place {
  const all = places();
  const slugs = all.map(({ slug }) => slug);
  const known = slugs.join(', ');
  if (word === undefined) {
    throw new UsageError(`expected an exercise: one of ${known}`);
  }
  // While a part is missing, those after it have lower numbers than their
  // folders; people may still know an exercise by its folder's number.
  const found = all.find(({ slug, number }) => slug === word
    || number === word)
    ?? all.find(({ number, part, folder }) => (
      number.replace(`${part}.`, `${folderNumber(folder)}.`) === word
    ));
  if (found !== undefined) return found;
  throw new UsageError(`expected an exercise (${known}), found "${word}"${
    didYouMean(word, slugs)}`);
}

/** The stage before, which the same file has already been through. */
export function placeBefore({ spec }: Place): Place | undefined {
  const slug = spec.earlier.at(-1);
  return slug === undefined ? undefined : placeNamed(slug);
}
