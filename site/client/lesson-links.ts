// Hints and tasks name an idea of a lesson: 'lesson heartbeats, idea 5' or
// 'lesson mass-failure, ideas 2 to 4'. Readers know the lesson by its title,
// and want to go there.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { splitAtIdeas } from '../../grader/exercise/lesson-references.ts';

export interface NamedLesson {
  readonly title: string;
  readonly href: string;
}

/** By slug. */
export type NamedLessons = Readonly<Record<string, NamedLesson>>;

/** Text in which each such place is a link; `plain` makes markup of the
 *  rest. */
export function withIdeas(
  text: string, lessons: NamedLessons,
  plain: (text: string) => Html = (piece) => html`${piece}`,
): Html {
  return html`${splitAtIdeas(text).map(({ text: piece, named }) => {
    const lesson = named && lessons[named.lesson];
    return named === undefined || lesson === undefined ? plain(piece)
      : html`<a href="${lesson.href}#idea-${named.first}">lesson “${
        lesson.title}”, ${named.ideas}</a>`;
  })}`;
}
