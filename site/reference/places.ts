// Where the reference tells of a name, and its texts as markup.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { link } from '../client/link.ts';
import { doorEntries } from './door.ts';
import type { Piece } from './entry.ts';
import { memberName } from './entry.ts';

let known: ReadonlyMap<string, string> | undefined;

/** 'keyOf', 'v1.Pod', 'ctx.log' -> its address on the site. */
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

/** A sentence of a doc comment: what stands between backticks is code, and
 *  leads on where the reference tells of it. */
export function wordsMarkup(text: string): Html {
  return html`${text.split('`').map((part, index) => (
    index % 2 === 0 ? html`${part}`
      : html`<code>${linked(part, part)}</code>`
  ))}`;
}
