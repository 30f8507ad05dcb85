// The part of a text in which the words of a search stand, with these marked.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { stemOf } from './options.ts';

const LENGTH = 150;
const BEFORE = 40;

/** Marks the words whose stems the search has found. */
export function marked(text: string, stems: ReadonlySet<string>): Html {
  const pieces = text.split(/([\p{L}\p{N}]+)/u);
  return html`${pieces.map((piece) => (
    stems.has(stemOf(piece)) ? html`<mark>${piece}</mark>` : piece
  ))}`;
}

export function excerpt(text: string, stems: ReadonlySet<string>): Html {
  const words = [...text.matchAll(/[\p{L}\p{N}]+/gu)];
  const found = words.find(([word]) => stems.has(stemOf(word)));
  const from = Math.max(0, (found?.index ?? 0) - BEFORE);
  // Neither end cuts a word in two.
  const start = from === 0 ? 0 : text.indexOf(' ', from) + 1;
  const end = text.length <= start + LENGTH ? text.length
    : text.lastIndexOf(' ', start + LENGTH);
  return html`${start > 0 && '… '}${marked(text.slice(start, end), stems)}${
    end < text.length && ' …'}`;
}
