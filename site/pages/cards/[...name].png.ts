// Serves link preview cards as PNG files. If the site's URL is not configured,
// the build skips these files, because pages could not link to them.
import type { APIRoute } from 'astro';
import { cardSvg } from '../../link-previews/render-card.ts';
import type { Card } from '../../link-previews/render-card.ts';
import { loadCards } from '../../link-previews/cards-by-page.ts';
import { pngOf } from '../../link-previews/png.ts';

interface Props extends Record<string, unknown> {
  readonly card: Card;
}

export async function getStaticPaths() {
  if (import.meta.env.PROD && !import.meta.env.SITE) return [];
  return [...await loadCards()]
    .map(([name, card]) => ({ params: { name }, props: { card } }));
}

export const GET: APIRoute<Props> = async ({ props: { card } }) => (
  new Response(await pngOf(cardSvg(card)), {
    headers: { 'content-type': 'image/png' },
  })
);
