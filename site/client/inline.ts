// Code and stress within a sentence, as exercises write them: `so`, *so*.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';

export function inline(
  text: string,
  /** Makes markup of what is neither code nor stressed. */
  plain: (text: string) => Html = (piece) => html`${piece}`,
): Html {
  const pieces = text.split(/(`[^`]+`|\*\w[^*`]*\*)/).map((piece) => {
    const inner = piece.slice(1, -1);
    if (inner === '') return plain(piece);
    if (piece.startsWith('`')) return html`<code>${inner}</code>`;
    return piece.startsWith('*') && piece.endsWith('*')
      ? html`<em>${inner}</em>` : plain(piece);
  });
  return html`${pieces}`;
}
