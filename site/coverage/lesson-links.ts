// Turns the lesson and exercise slugs in content/coverage/ into links. An
// unknown slug fails the build. The tests in tests/content check that each
// lesson mentions its terms.
import { render } from 'astro:content';
import { loadCourse, loadSteps, slugOf } from '../build/course.ts';
import type { Step } from '../build/course.ts';
import { bestPassage, passagesOf } from './find-terms.ts';
import type { Correction, Subject } from './topics.ts';

export interface Link {
  readonly title: string;
  readonly href: string;
}

/** The lessons, exercises and engine folders that teach a subject or correct an
 *  outdated claim. */
export interface Places {
  readonly lessons: readonly Link[];
  readonly exercises: readonly Link[];
  readonly engine: readonly string[];
}

async function stepOf(kind: Step['kind'], slug: string): Promise<Step> {
  const step = (await loadSteps())
    .find((each) => each.kind === kind && each.slug === slug);
  if (step) return step;
  throw new Error(`content/coverage: there is no ${kind} "${slug}"`);
}

/** Links to the lesson section that mentions the most terms, or to the top of
 *  the lesson if none is mentioned. */
async function sectionOf(
  slug: string, terms: readonly (readonly string[])[],
): Promise<Link & { readonly speaks: boolean }> {
  const { title, href } = await stepOf('lesson', slug);
  const lesson = (await loadCourse()).flatMap((part) => part.lessons)
    .find((each) => slugOf(each) === slug)!;
  const { headings } = await render(lesson);
  const anchors = headings.filter(({ depth }) => depth === 2)
    .map((heading) => `#${heading.slug}`);
  const at = bestPassage(passagesOf(lesson.body ?? ''), terms);
  const anchor = ['', ...anchors][at ?? 0] ?? '';
  return { title, href: href + anchor, speaks: at !== undefined };
}

function exercisesOf(slugs: readonly string[]): Promise<Link[]> {
  return Promise.all(slugs.map((slug) => stepOf('exercise', slug)));
}

/** Returns a link for each of a subject's terms, pointing to the first of the
 *  subject's lessons that mentions the term. */
export function termLinks({ terms, lessons }: Subject): Promise<Link[]> {
  return Promise.all(terms.map(async ({ name, spellings }) => {
    const sections = await Promise.all(
      lessons.map((slug) => sectionOf(slug, [spellings])));
    const { href } = sections.find(({ speaks }) => speaks) ?? sections[0]!;
    return { title: name, href };
  }));
}

export async function subjectPlaces(subject: Subject): Promise<Places> {
  const terms = subject.terms.map(({ spellings }) => spellings);
  return {
    lessons: await Promise.all(
      subject.lessons.map((slug) => sectionOf(slug, terms))),
    exercises: await exercisesOf(subject.exercises),
    engine: subject.engine,
  };
}

export async function correctionPlaces(
  { lessons, exercises }: Correction,
): Promise<Places> {
  return {
    lessons: await Promise.all(Object.entries(lessons).map(([slug, keys]) => (
      sectionOf(slug, keys.map((words) => [words]))
    ))),
    exercises: await exercisesOf(exercises),
    engine: [],
  };
}
