// Builds the excerpt for a search result, with the matching words highlighted.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { stemOf } from './index-options.ts';

const LENGTH = 150;
const BEFORE = 40;

/** Wraps each word whose stem is in `stems` in a <mark> element. */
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
  // Cut at word boundaries on both ends.
  const start = from === 0 ? 0 : text.indexOf(' ', from) + 1;
  const end = text.length <= start + LENGTH ? text.length
    : text.lastIndexOf(' ', start + LENGTH);
  return html`${start > 0 && '… '}${marked(text.slice(start, end), stems)}${
    end < text.length && ' …'}`;
}
