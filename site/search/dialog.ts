// The search: a dialog over the page, loaded when it is opened first. It reads
// one index that was made with the course, so it works without a network.
import MiniSearch from 'minisearch';
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { link } from '../client/link.ts';
import { excerpt, marked } from './excerpt.ts';
import { find } from './find.ts';
import type { Found } from './find.ts';
import { OPTIONS } from './options.ts';
import type { Section } from './options.ts';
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
  // A load that failed is tried again with the next key.
  loading ??= load().catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

function row({ id, kind, title, heading, text, terms }: Found): Html {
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

/** Up and down lead through the results, and back to the words. */
function move(by: number): void {
  const stops = [input, ...list.querySelectorAll('a')];
  const at = stops.indexOf(document.activeElement as HTMLAnchorElement);
  stops[Math.min(stops.length - 1, Math.max(0, at + by))]?.focus();
}

/** Browsers leave the focus in the field until they draw again, and a key "/"
 *  that comes sooner would be taken for typed. */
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
    // Some browsers would empty the field first, and close at the second key.
    event.preventDefault();
    close();
  }
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  move(by);
});
dialog.addEventListener('click', ({ target }) => {
  // A result may stand on this very page, so the dialog makes way.
  const isDone = target === dialog
    || (target as Element).closest('a, .button') !== null;
  if (isDone) close();
});

/** The dialog would flash in the colours of the page without its styles. */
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
