// Resolves names to API reference URLs, and renders signatures and doc comments
// with links.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { link } from '../client/link.ts';
import { doorEntries } from './extract-api.ts';
import type { Piece } from './entry.ts';
import { memberName } from './entry.ts';

let known: ReadonlyMap<string, string> | undefined;

/** Maps names such as 'keyOf', 'v1.Pod' and 'ctx.log' to their URLs. */
function places(): ReadonlyMap<string, string> {
  if (known !== undefined) return known;
  const found = new Map<string, string>();
  for (const entry of doorEntries()) {
    const { name, room, members } = entry;
    const all = [name, ...members.map((each) => memberName(entry, each.name))];
    for (const each of all) {
      found.set(each, link(`/reference/${room}/#${each}`));
    }
  }
  return known = found;
}

export function placeOf(name: string): string | undefined {
  return places().get(name);
}

function linked(text: string, name: string | undefined): Html {
  const href = name && placeOf(name);
  return href ? html`<a href="${href}">${text}</a>` : html`${text}`;
}

export function signatureMarkup(signature: readonly Piece[]): Html {
  return html`${signature.map(({ text, to }) => linked(text, to))}`;
}

/** Renders doc comment text. Text in backticks becomes code, and is linked if
 *  the reference has an entry for it. */
export function wordsMarkup(text: string): Html {
  return html`${text.split('`').map((part, index) => (
    index % 2 === 0 ? html`${part}`
      : html`<code>${linked(part, part)}</code>`
  ))}`;
}
