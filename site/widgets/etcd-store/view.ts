// Renders the etcd browser widget: each key's history, the revision slider and
// etcd's response. The build renders the initial state, and interaction.ts
// updates it in the browser.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { EtcdKey } from '../../../engine/entry/mvcc-store.ts';
import { headView } from '../panel/panel.ts';
import { yamlLines } from '../player/yaml.ts';
import { firstValueOf, lookInto, storeOf } from './read-key.ts';
import type { History, KeyRead } from './read-key.ts';
import { rulerView, STRIP_HEIGHT, stripView } from './key-timeline.ts';
import { readingTold } from './captions.ts';

export const KEY_GROUP = 'store-key';

export function answerView({ key, at, found, error }: KeyRead): Html {
  const asked = html`<p class="asked mono">etcdctl get <b>--rev=${at}</b> ${
    key}</p>`;
  if (error !== undefined) {
    return html`${asked}<p class="refusal mono">Error: ${error}</p>`;
  }
  if (found === undefined) {
    return html`${asked}<p class="empty">The answer has no key in it. That is
      no error.</p>`;
  }
  const numbers = [
    ['create revision', found.createRevision],
    ['mod revision', found.modRevision], ['version', found.version],
  ] as const;
  return html`${asked}<dl class="numbers">${numbers.map(([name, number]) => (
    html`<div><dt>${name}</dt><dd class="mono">${number}</dd></div>`))}</dl>
    <pre class="sheet" tabindex="0" role="group" aria-label="Value">${
    yamlLines(found.value).join('\n')}</pre>`;
}

export function compactWords({ at }: KeyRead): Html {
  return html`Compact up to ${at}`;
}

function keyRow(look: KeyRead, key: EtcdKey, index: number): Html {
  const cut = key.lastIndexOf('/') + 1;
  return html`<label class="key-row"><span class="key"><input type="radio"
    name="${KEY_GROUP}" value="${index}" autocomplete="off" disabled${
    key === look.key && html` checked`}><span class="mono">${
    key.slice(0, cut)}<b>${key.slice(cut)}</b></span></span><svg
    data-strip="${index}" width="100%" height="${STRIP_HEIGHT}"
    aria-hidden="true">${stripView(look, key)}</svg></label>`;
}

/** Renders the widget with `key` selected at the latest revision. */
export function storeFrame(history: History, key: EtcdKey): Html {
  const { first, last, keys } = history;
  const look = lookInto(storeOf(history), history, key, last);
  return html`${headView(readingTold(look))}
    <div class="view lives"><fieldset><legend class="hidden">Key</legend>${
    keys.map((each, index) => keyRow(look, each, index))}</fieldset>
    <div class="key-row"><div class="deeds"><button class="button" type="button"
    data-does="compact" disabled>${compactWords(look)}</button><button
    class="button" type="button" data-does="reset" disabled>Start again</button>
    </div><div class="scrubber"><svg
    width="100%" height="48" aria-hidden="true">${rulerView(look)}</svg><input
    type="range" min="${first}" max="${last}" value="${last}" autocomplete="off"
    disabled aria-label="Revision"></div></div></div>
    <div class="reading">${answerView(look)}</div>`;
}

/** Renders the fallback for readers without JavaScript: a read at an old
 *  revision, and the error that the same read returns after a compaction. */
export function withoutScripts(history: History, key: EtcdKey): Html {
  const store = storeOf(history);
  const at = firstValueOf(history, key);
  const { says } = readingTold(lookInto(store, history, key, at));
  store.compact(history.last);
  const { error } = lookInto(store, history, key, at);
  return html`<p class="instead">${says.replaceAll('*', '')} After a compaction
    up to revision ${history.last}, the same read gets: <samp>${
    error}</samp></p>`;
}
