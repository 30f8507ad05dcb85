// Draws the life of a key from left to right, a column for each revision. A
// value is a card that reaches up to the key's next change. Compacted revisions
// are dark, and a forgotten value leaves its outline there.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Change, EtcdKey, Revision } from '../../../engine/entry/store.ts';
import type { History, Look } from './look.ts';
import { gistOf } from './telling.ts';

export const STRIP_HEIGHT = 48;

/** Percent of a strip's width that the handle's way leaves free at each end;
 *  store.css has the same number. */
const MARGIN = 4;
/** Distance from a card's end to the middle of its outer column, in columns. */
const REACH = 0.45;

/** Gives the place of a revision, or of a point between two, in percent. */
function placeOf({ first, last }: History, revision: number): number {
  const share = (revision - first) / Math.max(1, last - first);
  return Math.max(0, Math.min(100, MARGIN + share * (100 - 2 * MARGIN)));
}

function percent(place: number): string {
  return `${place.toFixed(2)}%`;
}

function middleOf(history: History, revision: Revision): string {
  return percent(placeOf(history, revision));
}

/** Draws the dark stretch before the compacted revision, if there is one. */
function darkView({ history, compacted }: Look, y: number, height: number) {
  return compacted > history.first && html`<rect class="compacted" y="${y}"
    height="${height}" width="${middleOf(history, compacted - 0.5)}"/>`;
}

/** `until`: the revision of the key's next change. */
function changeView(look: Look, change: Change, until: Revision): Html {
  const { history, found, forgotten } = look;
  const { key, now, revision } = change;
  const isForgotten = forgotten.includes(change);
  if (now === undefined) {
    return html`${!isForgotten && html`<text class="tombstone" x="${
      middleOf(history, revision)}" y="31">×</text>`}`;
  }
  const left = placeOf(history, revision - REACH);
  const right = placeOf(history, until - 1 + REACH);
  const isRead = found?.key === key && found.modRevision === revision;
  const looks = isForgotten ? 'forgotten' : isRead ? 'read' : '';
  return html`<g class="value ${looks}"><rect x="${percent(left)}" y="8"
    width="${percent(right - left)}" height="32" rx="2"/>${
    !isForgotten && html`<text x="${percent((left + right) / 2)}"
    y="29">${gistOf(now) ?? `v${now.version}`}</text>`}</g>`;
}

export function stripView(look: Look, key: EtcdKey): Html {
  const { history, at } = look;
  const changes = history.changes.filter((change) => change.key === key);
  const x = middleOf(history, at);
  return html`${darkView(look, 0, STRIP_HEIGHT)}<line class="at" x1="${x}"
    x2="${x}" y2="${STRIP_HEIGHT}"/>${changes.map((change, index) => (
    changeView(look, change, changes[index + 1]?.revision ?? history.last + 1)
  ))}`;
}

/** Draws the track of the handle, with each revision's number below it. */
export function rulerView(look: Look): Html {
  const { history, at, compacted } = look;
  const { first, last } = history;
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => {
    const revision = first + index;
    const looks = [revision === at && 'now', revision < compacted && 'gone'];
    return html`<text class="${looks.filter(Boolean).join(' ')}" x="${
      middleOf(history, revision)}" y="44">${revision}</text>`;
  });
  return html`<rect class="ahead" width="100%" y="10" height="12"/>${
    darkView(look, 10, 12)}${numbers}`;
}
