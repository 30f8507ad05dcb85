// Renders the request pipeline widget: the options, the stages, and the request
// next to its result. The build renders the initial state, and interaction.ts
// updates it in the browser.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import { headView } from '../panel/panel.ts';
import { corridorView } from './stages-view.ts';
import { MANIFESTS, SENDERS } from './sample-requests.ts';
import { POSTS, refuserOf, WAITING } from './captions.ts';
import type { Line, Visit, Visits } from './request-result.ts';

export const SENDER_GROUP = 'door-sender';
export const MANIFEST_GROUP = 'door-manifest';

function choices(
  legend: string, group: string, all: readonly { readonly label: string }[],
): Html {
  return html`<fieldset><legend>${legend}</legend>${all.map(({ label }, at) => (
    html`<label><input type="radio" name="${group}" value="${at}"
      autocomplete="off" disabled${at === 0 && html` checked`}>${
      label}</label>`))}</fieldset>`;
}

export function sentView({ sent }: Visit): Html {
  return html`${sent.join('\n')}`;
}

/** Renders a line of YAML. If the line starts a group of lines that a pipeline
 *  stage added, it is labeled with that stage. */
function lineView({ text, by }: Line, above: Line | undefined): Html {
  if (by === undefined) return html`<span class="own">${text}</span>`;
  const tag = by !== above?.by && html`<i>${POSTS[by].tag}</i>`;
  return html`<span class="added">${tag}${text}</span>`;
}

/** Renders a request's result, or a placeholder while it is pending. */
export function resultView(visit?: Visit): Html {
  if (visit === undefined) {
    return html`<p class="name">Answer</p><p class="blank">None yet.</p>`;
  }
  const { code, refusal, lines } = visit;
  if (refusal !== undefined) {
    return html`<p class="name">Answer</p><p class="refusal mono"><b>${code} ${
      refusal.reason}</b>${refusal.message}</p>`;
  }
  return html`<p class="name">Stored: ${lines.length} lines, and who added
    them</p><pre
    class="sheet stored" tabindex="0" role="group" aria-label="Stored">${
    lines.map((line, at) => lineView(line, lines[at - 1]))}</pre>`;
}

export function doorFrame(visits: Visits): Html {
  const first = visits[0]![0]!;
  return html`${headView(WAITING)}
    <div class="choices">${choices('Send with', SENDER_GROUP, SENDERS)}${
    choices('Ask for', MANIFEST_GROUP, MANIFESTS)}<button class="button send"
    type="button" data-does="send" disabled>Send it</button></div>
    <ol class="view corridor" aria-label="Guards">${corridorView(first, 0)}</ol>
    <div class="papers"><div><p class="name">Sent</p><pre class="sheet sent"
    tabindex="0" role="group" aria-label="Sent">${sentView(first)}</pre></div>
    <div class="result">${resultView()}</div></div>`;
}

/** Renders the fallback for readers without JavaScript: each distinct response,
 *  with the first request that produces it. */
export function withoutScripts(visits: Visits): Html {
  const seen = new Set<string>();
  const rows = visits.flatMap((own, sender) => own.flatMap((visit, at) => {
    const { code, user, refusal } = visit;
    const guard = refuserOf(visit);
    const kind = `${user} ${guard}`;
    if (seen.has(kind)) return [];
    seen.add(kind);
    return [html`<li>With ${SENDERS[sender]!.label}, ${MANIFESTS[at]!.label}:
      <b>${code}</b>, ${guard === undefined ? 'and it is stored.'
      : html`from ${POSTS[guard].name}. <samp>${refusal?.message}</samp>`
    }</li>`];
  }));
  return html`<ul class="instead">${rows}</ul>`;
}
