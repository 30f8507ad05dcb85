// Draws the ticket shop's Pods: a booth for each `tickets` container and a book
// for each database. Each booth also shows who it thinks has booked one
// particular seat.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import { booth } from '../../art/ferry-shop.ts';
import { passenger } from '../../art/request-icons.ts';
import { capital } from '../../client/capitalize.ts';
import { sentenceView } from '../figure/caption-view.ts';
import type { Sale, ShopPod } from './read-sales.ts';

/** The figure shows who each replica of the ticket shop believes has booked
 *  this seat. */
const SEAT = 1;
const LETTERS = 'ABCDEFGH';
const NUMBERS = ['no', 'one', 'two', 'three'];

function counted(count: number, noun: string): string {
  return `${NUMBERS[count] ?? count} ${noun}${count === 1 ? '' : 's'}`;
}

function holderOf(sales: readonly Sale[] = []): string {
  return sales.find(({ seat }) => seat === SEAT)?.passenger ?? 'nobody';
}

/** Returns the distinct answers that the ticket shop's replicas give about who
 *  has booked seat number SEAT. */
export function answersOf(pods: readonly ShopPod[]): readonly string[] {
  return [...new Set(pods.flatMap(({ heard }) => (
    heard === undefined ? [] : [holderOf(heard)])))];
}

function counterView(heard: readonly Sale[], place: number): Html {
  const name = LETTERS.charAt(place);
  return html`<p class="speaks">Seat ${SEAT} is <b>${holderOf(heard)}</b>’s</p>
    <svg class="art" viewBox="0 0 130 92" aria-hidden="true">${
    booth(7, 6, { name, state: 'open' })}</svg><p class="mono">tickets</p>`;
}

function bookView(kept: readonly Sale[]): Html {
  return html`<ul class="book">${kept.map(({ seat, passenger: name }) => (
    html`<li><svg viewBox="0 0 32 32" aria-hidden="true">${passenger(16, 31, {
      who: name.charCodeAt(0), fate: 'served',
    })}</svg><span>seat ${seat}: <b>${name}</b></span></li>`))}</ul><p
    class="mono">db</p>`;
}

function podView({ node, ip, heard, kept }: ShopPod, place: number): Html {
  return html`<li class="shop-pod"><p class="whose"><b>Pod</b> on ${node} <span
    class="mono">${ip}</span></p>${heard && counterView(heard, place)}${
    heard && kept && html`<p class="wire mono">localhost</p>`}${
    kept && bookView(kept)}</li>`;
}

/** Draws lines from `count` application Pods in a row to the shared database
 *  centered below them. */
function wiresView(count: number): Html {
  return html`<svg class="wires" width="100%" height="44" aria-hidden="true">${
    Array.from({ length: count }, (_, place) => html`<line x1="${
      ((place + 0.5) / count * 100).toFixed(1)}%" x2="50%" y2="44"/>`)}</svg>`;
}

export function shopView(pods: readonly ShopPod[]): Html {
  const counters = pods.filter(({ heard }) => heard !== undefined);
  const apart = pods.filter(({ heard }) => heard === undefined);
  const books = pods.filter(({ kept }) => kept !== undefined).length;
  const { length } = answersOf(pods);
  const says = `Who has seat ${SEAT}? *${capital(counted(books, 'database'))
  }*, and *${counted(length, 'answer')}*.`;
  return html`<figcaption class="tells">${sentenceView(says)}</figcaption>
    <div class="floor"><ul class="shop-pods">${counters.map(podView)}</ul>${
    apart.length > 0 && html`${wiresView(counters.length)}<ul
    class="shop-pods">${apart.map(podView)}</ul>`}</div>`;
}
