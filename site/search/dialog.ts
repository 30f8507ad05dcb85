// The search dialog, loaded on first use. It searches a prebuilt index, so it
// also works offline.
import MiniSearch from 'minisearch';
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { link } from '../client/link.ts';
import { excerpt, marked } from './excerpt.ts';
import { find } from './find.ts';
import type { SearchHit } from './find.ts';
import { OPTIONS } from './index-options.ts';
import type { Section } from './index-options.ts';
import styles from './search.css?url';

const SHOWN = 12;

const dialog = document.createElement('dialog');
dialog.className = 'search';
dialog.setAttribute('aria-label', 'Search');
dialog.innerHTML = html`<form role="search">
  <input type="search" aria-label="Search" autocomplete="off" spellcheck="false"
    placeholder="Lessons, exercises, glossary, reference">
  <button class="button" type="button">Close</button>
  </form><p role="status"></p><ol></ol>`.text;
const sheet = document.createElement('link');
sheet.rel = 'stylesheet';
sheet.href = styles;
document.head.append(sheet);
document.body.append(dialog);

const input = dialog.querySelector('input')!;
const status = dialog.querySelector('p')!;
const list = dialog.querySelector('ol')!;

let loading: Promise<MiniSearch<Section>> | undefined;

async function load(): Promise<MiniSearch<Section>> {
  const answer = await fetch(link('/search.json'));
  if (!answer.ok) throw new Error(`search.json: ${answer.status}`);
  return MiniSearch.loadJSONAsync(await answer.text(), OPTIONS);
}

function index(): Promise<MiniSearch<Section>> {
  // If loading fails, the next keystroke retries it.
  loading ??= load().catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

function row({ id, kind, title, heading, text, terms }: SearchHit): Html {
  const stems = new Set(terms);
  return html`<li><a href="${link(`/${id}`)}">
    <span class="kind">${kind}</span>
    <b>${marked(heading, stems)}</b>
    ${heading !== title && title !== kind
      && html`<span class="page">${title}</span>`}
    <span class="excerpt">${excerpt(text, stems)}</span></a></li>`;
}

async function search(): Promise<void> {
  const query = input.value.trim();
  try {
    const sections = await index();
    if (query !== input.value.trim()) return;
    const found = query === '' ? [] : find(sections, query);
    list.innerHTML = html`${found.slice(0, SHOWN).map(row)}`.text;
    status.textContent = query === '' ? ''
      : found.length === 0 ? `Nothing found for “${query}”.`
        : `${found.length} ${found.length === 1 ? 'place' : 'places'}`;
  } catch {
    status.textContent = 'The search could not load. Is the network away?';
  }
}

/** Moves the focus up or down through the input and the results. */
function move(by: number): void {
  const stops = [input, ...list.querySelectorAll('a')];
  const at = stops.indexOf(document.activeElement as HTMLAnchorElement);
  stops[Math.min(stops.length - 1, Math.max(0, at + by))]?.focus();
}

/** Closes the dialog and blurs the input. Browsers would otherwise keep the
 *  input focused until the next paint, and a quick "/" would be typed into it
 *  instead of reopening the search. */
function close(): void {
  dialog.close();
  input.blur();
}

input.addEventListener('input', () => void search());
dialog.querySelector('form')!.addEventListener('submit', (event) => {
  event.preventDefault();
  list.querySelector('a')?.click();
});
dialog.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') {
    // By default, some browsers clear the field and only close on a second
    // Escape.
    event.preventDefault();
    close();
  }
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  move(by);
});
dialog.addEventListener('click', ({ target }) => {
  // Also close when a result is clicked, because the result may link to the
  // current page.
  const isDone = target === dialog
    || (target as Element).closest('a, .button') !== null;
  if (isDone) close();
});

/** Resolves when the stylesheet has loaded, to avoid a flash of unstyled
 *  content. */
const styled = new Promise((done) => {
  sheet.onload = done;
  sheet.onerror = done;
});

export async function openSearch(): Promise<void> {
  await styled;
  if (dialog.open) return;
  dialog.showModal();
  input.select();
  void search();
}
