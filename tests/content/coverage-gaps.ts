// Compares the page that lists the course's topics with the course itself, and
// reports each claim of coverage that is not true.
import {
  bestPassage, passagesOf, speaksOf,
} from '../../site/coverage/find-terms.ts';
import type {
  Correction, Subject, Topic,
} from '../../site/coverage/topics.ts';

export interface Course {
  /** Maps a lesson's slug to its text, without the front matter. */
  readonly lessons: ReadonlyMap<string, string>;
  readonly exercises: ReadonlySet<string>;
  /** Folders below engine/. */
  readonly engine: ReadonlySet<string>;
}

function missing(
  what: string, names: readonly string[], known: Pick<Set<string>, 'has'>,
): string[] {
  return names.filter((name) => !known.has(name))
    .map((name) => `there is no ${what} ${name}`);
}

function subjectGaps(subject: Subject, course: Course): string[] {
  const { terms, lessons, exercises, engine } = subject;
  const passages = new Map(lessons.map((slug) => (
    [slug, passagesOf(course.lessons.get(slug) ?? '')])));
  const speaks = (slug: string, spellings: readonly string[]): boolean => (
    bestPassage(passages.get(slug)!, [spellings]) !== undefined);
  const untaught = terms.filter(({ spellings }) => (
    !lessons.some((slug) => speaks(slug, spellings))));
  const idle = lessons.filter((slug) => course.lessons.has(slug)
    && !terms.some(({ spellings }) => speaks(slug, spellings)));
  return [
    ...missing('lesson', lessons, course.lessons),
    ...missing('exercise', exercises, course.exercises),
    ...missing('engine folder', engine, course.engine),
    ...untaught.map(({ name }) => `"${name}" is not in ${lessons.join(', ')}`),
    ...idle.map((slug) => `${slug} speaks of none of its terms`),
  ].map((gap) => `${subject.title}: ${gap}`);
}

function correctionGaps(correction: Correction, course: Course): string[] {
  const { read, lessons, exercises } = correction;
  const unsaid = Object.entries(lessons).flatMap(([slug, keys]) => {
    const passages = passagesOf(course.lessons.get(slug) ?? '');
    return keys.filter((key) => !passages.some((each) => speaksOf(each, key)))
      .map((key) => `"${key}" is not in ${slug}`);
  });
  return [
    ...missing('lesson', Object.keys(lessons), course.lessons),
    ...missing('exercise', exercises, course.exercises),
    ...unsaid,
  ].map((gap) => `“${read}”: ${gap}`);
}

export function gapsOf(topic: Topic, course: Course): string[] {
  return [
    ...topic.subjects.flatMap((each) => subjectGaps(each, course)),
    ...topic.corrections.flatMap((each) => correctionGaps(each, course)),
  ];
}
