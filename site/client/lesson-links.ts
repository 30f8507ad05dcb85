// Turns references in hints and tasks, such as 'lesson heartbeats, idea 5' or
// 'lesson mass-failure, ideas 2 to 4', into links that show the lesson's title.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { splitAtIdeas } from '../../grader/exercise/lesson-references.ts';

export interface NamedLesson {
  readonly title: string;
  readonly href: string;
}

/** The titles and URLs of lessons, keyed by slug. */
export type NamedLessons = Readonly<Record<string, NamedLesson>>;

/** Renders text with each lesson reference as a link. `plain` renders the text
 *  between the references. */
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
