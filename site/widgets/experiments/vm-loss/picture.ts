// Draws the VM loss experiment: two clusters, each with its cloud provider, API
// objects and machines, above bars that compare their recovery times.
import { html } from '../../../../engine/entry/drawing.ts';
import type { Html } from '../../../../engine/entry/drawing.ts';
import { cloud, lot, shutter, soldSign } from '../../../art/cloud.ts';
import { card, counter } from '../../../art/api-server.ts';
import { booth, house } from '../../../art/ferry-shop.ts';
import {
  box, CHANGED, EDGE, INK, moved, OK, TROUBLE, words,
} from '../../../art/svg.ts';
import { pane, PANE_WIDTH } from '../picture-pane.ts';
import type { SaleScene, Shop, Wait } from './steps.ts';

const HEIGHT = 222;
const GROUND = 216;
const HOUSE = { width: 108, height: 68 };
const BOOTH_SCALE = 0.4;
/** The duration that the full width of the recovery time chart represents. */
const SCALE_MS = 372_000;
const MINUTES = [0, 1, 2, 3, 4, 5, 6];
/** In the recovery time chart, only phases at least this long get a label.
 *  Shorter bars are too narrow for one on a phone. */
const NAMED_MS = 38_000;
const ROW = 68;
/** The fill and stroke colors of the bars in the recovery time chart, for each
 *  phase of waiting before the lost Pod is replaced. */
const PAINTS: Readonly<Record<Wait[0], readonly [string, string]>> = {
  silence: [CHANGED, EDGE], question: [INK, INK],
  orphan: ['var(--trouble-bg)', TROUBLE],
  toleration: ['var(--trouble-bg)', TROUBLE],
};

/** Formats a duration, such as '5 min 52 s'. */
export function minutesText(ms: number): string {
  const seconds = Math.round(ms / 1_000);
  return seconds < 60 ? `${seconds} s`
    : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

function answerText({ answer, isProviderAway }: Shop): string {
  if (isProviderAway) return 'does not answer';
  return answer === undefined ? 'is not asked'
    : `“node-2 ${answer === 'runs' ? answer : `is ${answer}`}”`;
}

function provider(shop: Shop): Html {
  const { answer, isProviderAway: isAway } = shop;
  const looks = isAway ? 'bold trouble' : answer ? 'bold' : 'faint';
  return moved(PANE_WIDTH - 190, 0, [
    cloud(0, 0, { width: 190, height: 58, isAway }),
    words(95, 29, `${shop.provider}, the provider`, 't12 mid soft'),
    words(95, 48, answerText(shop), `t14 mid ${looks}`),
  ]);
}

function written({ node, pod }: Shop): Html {
  const shown = (x: number, name: string, state: string): Html => {
    const field = { width: 112, isWords: true };
    return state === 'deleted'
      ? card(x, 8, [{ ...field, label: '', value: name }], 'deleted')
      : card(x, 8, [{
        ...field, label: name, value: state, isTrouble: !/^ready/i.test(state),
      }]);
  };
  return moved(0, 66, [
    counter(0, 0, { width: PANE_WIDTH, height: 64, about: 'what is written' }),
    shown(124, 'Node node-2', node), shown(250, 'Pod B', pod),
  ]);
}

function machine({ machine: state, replaced }: Shop, index: number): Html {
  const name = `node-${index + 1}`;
  const own = index === 1 ? state : 'runs';
  const { width, height } = HOUSE;
  const counters = ['ABC'[index]!, ...replaced?.[1] === name ? ['D'] : []];
  const isDark = own === 'dark' || own === 'stopped';
  const booths = counters.map((each, place) => booth(
    (width + 5 - counters.length * 51.4) / 2 + place * 51.4, height - 34,
    { name: each, state: isDark ? 'dark' : 'open', scale: BOOTH_SCALE }));
  return moved(9 + index * 127, GROUND - height, own === 'gone'
    ? [lot(0, height - 5, width), soldSign(width / 2, height - 4)] : [
      house(0, 0, { ...HOUSE, name: '', ...(isDark && { dark: '' }) }),
      words(width / 2, 20, name, `t12 mono bold mid${isDark ? ' unlit' : ''}`),
      ...own === 'stopped' ? [shutter(8, 32, width - 16, height - 6)] : booths,
    ]);
}

function shopView(shop: Shop): Html {
  const { title, machine: state, node, pod, replaced } = shop;
  const said = `${title}. The machine node-2 ${
    state === 'runs' ? state : `is ${state}`}. The provider: ${
    answerText(shop)}. Its Node: ${node}. Pod B: ${pod}.${
    replaced === undefined ? '' : ` Pod D is ready on ${replaced[1]} after ${
      minutesText(replaced[0])}.`}`;
  return pane(HEIGHT, said, [
    words(0, 44, title, 't26 bold'), provider(shop), written(shop),
    ...[0, 1, 2].map((index) => machine(shop, index)),
    box(0, GROUND, PANE_WIDTH, 5, { fill: INK }),
  ]);
}

function share(ms: number): string {
  return `${(100 * ms / SCALE_MS).toFixed(2)}%`;
}

function waitBar([name, from, until]: Wait): Html {
  const middle = share((from + until) / 2);
  const [fill, edge] = PAINTS[name];
  return html`<rect x="${share(from)}" y="24" width="${share(until - from)}"
    height="34" fill="${fill}" stroke="${edge}"/>${name === 'question'
    && html`<text x="${share(from)}" y="19" class="t12">“gone”</text>`}${
    until - from >= NAMED_MS && html`<text x="${middle}" y="38"
    class="t11 mid">${name}</text><text x="${middle}" y="52"
    class="t12 mid bold">${Math.round((until - from) / 1_000)} s</text>`}`;
}

function row({ title, waits, replaced }: Shop, now: number): Html {
  const [after = now] = replaced ?? [];
  // For long recoveries, put the time label to the left of the bar's end, so
  // that it is not clipped.
  const isLate = after > SCALE_MS / 2;
  const time = html`<text x="${share(after)}" dx="${isLate ? 0 : 12}" y="${
    isLate ? 18 : 48}" class="${replaced ? 't20 bold ok' : 't14 soft'}${
    isLate ? ' end' : ''}">${replaced && 'replaced: '}${
    minutesText(after)}</text>`;
  return html`${words(0, 18, title, 't14 bold')}${waits.map(waitBar)}<rect x="${
    share(after)}" y="21" width="${replaced ? 5 : 2}" height="40" fill="${
    replaced ? OK : INK}"/>${time}`;
}

function race({ now, shops }: SaleScene): Html {
  const axis = MINUTES.map((minute) => {
    const x = share(minute * 60_000);
    return html`<rect x="${x}" y="${2 * ROW}" width="1" height="5" fill="${
      EDGE}"/><text x="${x}" y="${2 * ROW + 18}" class="t12 faint${
      minute === 0 ? '' : ' mid'}">${
      minute === 0 ? 0 : `${minute} min`}</text>`;
  });
  return html`<svg class="art race" width="100%" height="${2 * ROW + 22}"
    aria-hidden="true">${shops.map((shop, index) => (
    moved(0, index * ROW, row(shop, now))))}<rect y="${2 * ROW}" width="100%"
    height="1" fill="${EDGE}"/>${axis}</svg>`;
}

export function salePicture(scene: SaleScene): Html {
  return html`${scene.shops.map(shopView)}${race(scene)}`;
}
