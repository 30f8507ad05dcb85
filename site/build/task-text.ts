// The task of an exercise as markup. It is Markdown of a small kind:
// paragraphs, lists, fences, headings after `##`, and code within a sentence.
// Terms of the glossary open their cards where they are mentioned first.
import { withTerms } from '../glossary/term-markup.ts';
import { highlightedLines, languageOf } from './highlight.ts';
import type { NamedLessons } from '../client/lesson-links.ts';
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';

const ITEM = /^(?:(\d+)\.|-) /;
const FENCE = /^```(\w*)$/;

async function fence(lines: readonly string[], name: string): Promise<Html> {
  const shown = await highlightedLines(lines.join('\n'), languageOf(name));
  return html`<pre class="code" tabindex="0"><code>${shown.map((line) => (
    html`<span class="line">${line}</span>`
  ))}</code></pre>`;
}

function list(
  lines: readonly string[], seen: Set<string>, lessons: NamedLessons,
): Html {
  const items: string[] = [];
  for (const line of lines) {
    if (ITEM.test(line)) items.push(line.replace(ITEM, ''));
    else items.push(`${items.pop() ?? ''} ${line.trim()}`);
  }
  const body = items.map((item) => (
    html`<li>${withTerms(item, seen, lessons)}</li>`
  ));
  return /^\d/.test(lines[0] ?? '')
    ? html`<ol class="text-list">${body}</ol>`
    : html`<ul class="text-list">${body}</ul>`;
}

/** Blocks: a fence as a whole, and else what blank lines separate. */
function blocksOf(text: string): string[][] {
  const blocks: string[][] = [[]];
  let isFenced = false;
  for (const line of text.trim().split('\n')) {
    const isFence = FENCE.test(line);
    const starts = isFence && !isFenced;
    if (starts || (line.trim() === '' && !isFenced)) blocks.push([]);
    if (line.trim() !== '' || isFenced) blocks.at(-1)?.push(line);
    if (isFence) isFenced = !isFenced;
  }
  return blocks.filter((block) => block.length > 0);
}

/** Notes the terms that it mentions in `seen`, and skips those in it. Ideas of
 *  `lessons` are links. */
export async function taskText(
  text: string, seen: Set<string>, lessons: NamedLessons,
): Promise<Html> {
  const blocks = blocksOf(text).map(async (block) => {
    const [first = '', ...rest] = block;
    const name = FENCE.exec(first)?.[1];
    if (name !== undefined) return fence(rest.slice(0, -1), name);
    if (first.startsWith('## ')) return html`<h2>${first.slice(3)}</h2>`;
    if (ITEM.test(first)) return list(block, seen, lessons);
    return html`<p class="text">${withTerms(
      block.join(' '), seen, lessons)}</p>`;
  });
  return html`${await Promise.all(blocks)}`;
}
