// Draws an etcd key's history as a horizontal strip with one column per
// revision. Each value is a card that extends to the key's next change.
// Compacted revisions are shaded, and values removed by compaction are drawn as
// outlines.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Change, EtcdKey, Revision }
  from '../../../engine/entry/mvcc-store.ts';
import type { History, KeyRead } from './read-key.ts';
import { gistOf } from './captions.ts';

export const STRIP_HEIGHT = 48;

/** The margin at each end of the revision slider, in percent of the timeline's
 *  width. It must match etcd-store.css. */
const MARGIN = 4;
/** Each value of a key is drawn as a rectangle spanning its revisions. This is
 *  how far it extends beyond the center of its first and last revision, as a
 *  fraction of one revision's width. */
const REACH = 0.45;

/** Returns the x position of a possibly fractional revision, in percent. */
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

/** Shades the revisions before the compaction point, if there are any. */
function darkView({ history, compacted }: KeyRead, y: number, height: number) {
  return compacted > history.first && html`<rect class="compacted" y="${y}"
    height="${height}" width="${middleOf(history, compacted - 0.5)}"/>`;
}

/** Draws a value or a tombstone. `until` is the revision of the key's next
 *  change. */
function changeView(look: KeyRead, change: Change, until: Revision): Html {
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

export function stripView(look: KeyRead, key: EtcdKey): Html {
  const { history, at } = look;
  const changes = history.changes.filter((change) => change.key === key);
  const x = middleOf(history, at);
  return html`${darkView(look, 0, STRIP_HEIGHT)}<line class="at" x1="${x}"
    x2="${x}" y2="${STRIP_HEIGHT}"/>${changes.map((change, index) => (
    changeView(look, change, changes[index + 1]?.revision ?? history.last + 1)
  ))}`;
}

/** Draws the slider's track, labeled with revision numbers. */
export function rulerView(look: KeyRead): Html {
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
