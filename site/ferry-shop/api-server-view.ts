// Draws the API server's view of the cluster as cards, with a heartbeat arrow
// from each node.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { card, cardWidth, counter } from '../art/api-server.ts';
import type { Field } from '../art/api-server.ts';
import { sheet, silence, writes } from '../art/arrows.ts';
import { words } from '../art/svg.ts';
import type { Layout } from './layouts.ts';
import { machineName, oneOf, seconds } from './labels.ts';
import type { Machine, Shop } from './shop-state.ts';

/** The longest normal gap between heartbeats. Kubelets renew their Leases every
 *  10 s, with up to 4% jitter. */
const WORD_EVERY_MS = 10_800;
/** How long the animation of a heartbeat traveling from a node to the API
 *  server takes. */
const TRAVELS_MS = 900;

/** The x coordinate of the first node's card, and the distance between
 *  cards. */
const [CARDS_X, CARD_EVERY] = [228, 316];

export function isSilent({ heardAgo = Infinity }: Machine): boolean {
  return heardAgo > WORD_EVERY_MS;
}

const BELIEFS: Readonly<Record<Machine['believes'], string>> = {
  True: 'works', False: 'not ready', Unknown: 'unknown',
};

function heard({ heardAgo }: Machine): string {
  return heardAgo === undefined ? 'never' : `${seconds(heardAgo)} ago`;
}

function cardsOf(machine: Machine, hasNames: boolean): readonly Field[] {
  const isLost = machine.believes !== 'True';
  const silent = isSilent(machine) && !isLost;
  return [{
    label: machineName(machine, hasNames).replace('M', 'm'),
    value: BELIEFS[machine.believes],
    width: 96, isWords: true, isChanged: isLost, isTrouble: isLost,
  }, {
    label: 'heard of it', value: heard(machine),
    width: 100, isWords: true, isChanged: silent, isTrouble: silent,
  }];
}

function soField({ sellsAt, machines }: Shop): Field {
  const isFew = machines.some(({ booths }) => (
    booths.some(({ isSentTo }) => !isSentTo)));
  return {
    label: 'so passengers go to', value: oneOf(sellsAt), width: 212,
    isWords: true, isChanged: isFew, isTrouble: sellsAt.length === 0,
  };
}

/** Draws a node's last heartbeat, or a dotted line once the next one is
 *  overdue. */
function wire(machine: Machine, x: number, layout: Layout): Html {
  const [from, to] = layout.isNarrow ? [layout.top - 6, 78] : [172, 88];
  const text = layout.isNarrow ? 't12' : 't15';
  const [beside, y] = layout.isNarrow ? [12, 98] : [18, 135];
  if (isSilent(machine)) {
    return html`${silence([x, from - 4], [x, to + 4])}${
      words(x + beside, y, 'silence', `${text} bold trouble`)}`;
  }
  // The node is off, but the API server cannot tell until a heartbeat is due.
  if (machine.darkFor !== undefined) {
    return words(x + beside, y, 'its last word: “I am well.”', `${text} soft`);
  }
  const way = Math.min(1, (machine.heardAgo ?? 0) / TRAVELS_MS);
  return html`${writes([x, from], [x, to])}${!layout.isNarrow
    && sheet(x, from - 12 - 30 * way)}${
    words(x + beside, y, '“I am well.”', text)}`;
}

function oneCard(shop: Shop, hasNames: boolean): readonly Field[] {
  return [...shop.machines.map((machine): Field => {
    const isLost = machine.believes !== 'True';
    const isOff = isLost || isSilent(machine);
    return {
      label: machineName(machine, hasNames).replace('M', 'm'),
      value: isLost ? 'unknown' : heard(machine),
      width: 80, isWords: true, isChanged: isOff, isTrouble: isOff,
    };
  }), {
    label: 'go to', value: shop.sellsAt.join(', ') || 'nobody', width: 68,
    isWords: true, isTrouble: shop.sellsAt.length === 0,
  }];
}

export function beliefs(
  shop: Shop, layout: Layout, hasNames: boolean,
): Html {
  const { isNarrow, houses } = layout;
  const name = hasNames ? 'API server' : 'Kubernetes';
  const machines = shop.machines.slice(0, houses.length);
  const wires = machines.map((machine, index) => {
    const { x, width } = houses[index]!;
    return wire(machine, isNarrow ? x + width * 0.42
      : CARDS_X + index * CARD_EVERY + 46, layout);
  });
  if (isNarrow) {
    const fields = oneCard(shop, hasNames);
    return html`${counter(12, 8, {
      width: 366, height: 66, name, about: 'is told',
    })}${card(370 - cardWidth(fields), 17, fields)}${wires}`;
  }
  const so = soField(shop);
  return html`${counter(26, 14, {
    width: 1074, height: 72, name, about: 'knows only what it is told',
  })}${machines.map((machine, index) => (
    card(CARDS_X + index * CARD_EVERY, 26, cardsOf(machine, hasNames))))}${
    card(864, 26, [so])}${wires}`;
}
