// Finds the lesson that teaches each glossary term. That is the first lesson
// that lists the term in its `terms`, or else the lesson named in the glossary
// entry.
import { loadCourse, loadSteps, slugOf } from '../build/course.ts';
import type { Step } from '../build/course.ts';
import { TERMS, termNamed } from './terms.ts';

async function load(): Promise<ReadonlyMap<string, Step>> {
  const lessons = (await loadCourse()).flatMap((part) => part.lessons);
  const steps = (await loadSteps()).filter(({ kind }) => kind === 'lesson');
  const stepOf = (slug: string): Step | undefined => (
    steps.find((step) => step.slug === slug)
  );
  const listed = lessons.toReversed().flatMap((lesson) => (
    lesson.data.terms.flatMap((word) => {
      const term = termNamed(word);
      if (term) return [[term.slug, stepOf(slugOf(lesson))!] as const];
      throw new Error(`content/${lesson.id}.mdx: terms: "${word}" is not in `
        + 'content/glossary');
    })));
  const named = TERMS.flatMap(({ slug, term, lesson }) => {
    if (lesson === undefined) return [];
    const step = stepOf(lesson);
    if (step) return [[slug, step] as const];
    throw new Error(`content/glossary: ${term}: there is no lesson ${lesson}`);
  });
  return new Map([...named, ...listed]);
}

let lessons: Promise<ReadonlyMap<string, Step>> | undefined;

/** Returns the lesson that teaches each term, keyed by the term's slug. */
export function teachingLessons(): Promise<ReadonlyMap<string, Step>> {
  return lessons ??= load();
}
