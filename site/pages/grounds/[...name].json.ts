// Serves the compiled code that each exercise runs in the browser's sandbox.
// The build compiles every module, so a page only has to link the modules and
// add the learner's file.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { APIRoute } from 'astro';
import { compileGround } from '../../../grader/sandbox/index.ts';
import { jsonOfBuild } from '../../build/build-id-placeholder.ts';
import { loadCourse, slugOf } from '../../build/course.ts';
import type { Exercise } from '../../build/course.ts';
import type { ModulesFile } from '../../sandbox-programs/files.ts';
import { splitGrounds } from '../../sandbox-programs/split.ts';
import type { CompiledExercise } from '../../sandbox-programs/split.ts';
import { ROOT } from '../../build/root.ts';

interface Props extends Record<string, unknown> {
  readonly content: ModulesFile;
}

/** Reads a source file. Exercises are read from the course's folder, and all
 *  other files from this project. */
function readSource(path: string): string {
  const top = path.startsWith('exercises/') ? ROOT : '.';
  return readFileSync(join(top, path), 'utf8');
}

function compile(exercise: Exercise): CompiledExercise {
  const folder = `exercises/${exercise.id}`;
  return {
    ...compileGround(folder, readSource),
    slug: slugOf(exercise), folder, entry: exercise.data.entry,
  };
}

async function groundFiles(): Promise<ReadonlyMap<string, ModulesFile>> {
  const parts = await loadCourse();
  return splitGrounds(parts.flatMap(({ exercises }) => exercises).map(compile));
}

export async function getStaticPaths() {
  return [...await groundFiles()].map(([name, content]) => ({
    params: { name },
    props: { content },
  }));
}

export const GET: APIRoute<Props> = async ({ params, props }) => {
  if (!import.meta.env.DEV) return jsonOfBuild(props.content);
  // The dev server caches the props, so recompile to pick up an author's edits.
  return jsonOfBuild((await groundFiles()).get(params['name']!)!);
};
