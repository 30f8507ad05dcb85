// Renders the timeline player's traffic section: a row of requests for each
// client, and a button that traces one request.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import { renew } from '../figure/patch-dom.ts';
import { offerOf, stripsView } from '../request-tracing/traffic-strip-view.ts';
import type { PlayerData } from './data.ts';

function inside(data: PlayerData, step: number, now: number): Html {
  const { traffic, events, figure, from } = data;
  const { strips } = traffic!;
  // At the last step, count all requests, to show the total number of failures.
  const until = step >= events.length - 1 ? Infinity : now;
  return html`<div class="strips">${stripsView(strips, until, from)}</div
    ><button class="button follow" type="button" data-ask="lost">${
    figure.steps[step]?.isRequest ? 'Follow this request' : offerOf(strips)
  }</button>`;
}

export function requestsView(
  data: PlayerData, step: number, now: number,
): Html {
  return html`${data.traffic
    && html`<div class="requests">${inside(data, step, now)}</div>`}`;
}

/** Patches the traffic section in place, so that a click in progress is not
 *  lost. */
export function showRequests(
  player: Element, data: PlayerData, step: number, now: number,
): void {
  const place = player.querySelector('.requests');
  if (place !== null) renew(place, inside(data, step, now).text);
}
