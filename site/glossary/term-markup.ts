// Renders glossary terms with a popover card that shows the definition. Without
// JavaScript, and in print, a term is just a link to the glossary.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { withIdeas } from '../client/lesson-links.ts';
import type { NamedLessons } from '../client/lesson-links.ts';
import { inline } from '../client/inline.ts';
import { link } from '../client/link.ts';
import { firstMentions } from './terms.ts';
import type { Term } from './terms.ts';

export function termLink(slug: string): string {
  return link(`/glossary/#${slug}`);
}

export function mention(
  word: string | Html, { term, text, slug, spelling }: Term,
): Html {
  return html`<span class="term"><a href="${termLink(slug)}">${word
  }</a><span class="term-card" hidden><b>${term}</b>${spelling
    && html` <code>${spelling}</code>`}<span>${inline(text)
  }</span><a href="${termLink(slug)}" tabindex="-1">In the glossary</a
  ></span></span>`;
}

/** Renders a sentence of inline Markdown. Glossary terms not yet in `seen` get
 *  a popover with their definition, and references to `lessons` become
 *  links. */
export function withTerms(
  sentence: string, seen: Set<string>, lessons: NamedLessons = {},
): Html {
  const terms = (text: string): Html => html`${
    firstMentions(text, seen).map(({ text: word, term }) => (
      term ? mention(word, term) : word))}`;
  return inline(sentence, (text) => withIdeas(text, lessons, terms));
}
