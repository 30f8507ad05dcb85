// Renders one frame of the home page demo, updating only the elements that
// changed.
import { html, Html } from '../../engine/entry/drawing.ts';
import type { FilmReader } from '../run-history/reader.ts';
import { aloud } from '../ferry-shop/alt-text.ts';
import { layersOf } from '../ferry-shop/draw.ts';
import { NARROW, WIDE } from '../ferry-shop/layouts.ts';
import { shopAt } from '../ferry-shop/shop-state.ts';
import type { Shop } from '../ferry-shop/shop-state.ts';
import type { Phase } from './demo-phases.ts';
import { playSign, switchName, switchWords } from './demo-controls.ts';
import { lastSentence, sentence } from './demo-captions.ts';
import type { Mention } from './demo-captions.ts';
import { placeOf, placeText, trackView } from './time-slider.ts';
import type { TrackSegment } from './time-slider.ts';

export interface Scene {
  readonly shop: Shop;
  readonly reel: FilmReader;
  /** The playback speed, in simulated milliseconds per wall millisecond. */
  readonly speed: number;
  readonly stretches: readonly Phase[];
  readonly parts: readonly TrackSegment[];
  readonly isOpen: boolean;
  readonly isPlaying: boolean;
  readonly hasEnded: boolean;
}

/** Above this playback speed, the animated passengers (user requests) would
 *  flicker, so their positions are updated only every STANDS_MS of real
 *  time. */
const WALKS_UP_TO = 2;
const STANDS_MS = 700;
/** Each phase's caption describes the cluster this long after the phase begins,
 *  when Kubernetes has finished the writes that follow the change. */
const SETTLES_MS = 1_500;

export class Screen {
  readonly #root: HTMLElement;
  /** Markup last written into each element. */
  readonly #written = new WeakMap<Element, string>();
  #hasNames = false;

  constructor(root: HTMLElement) {
    this.#root = root;
    root.dataset['ready'] = '';
  }

  toggleNames(): void {
    this.#hasNames = !this.#hasNames;
    // Kubernetes names have glossary cards, so load the script that opens them.
    if (this.#hasNames) void import('../glossary/term-popovers.ts');
    this.#part('.names').setAttribute('aria-pressed', String(this.#hasNames));
  }

  /** Marks the node's power switch button as busy until the worker has
   *  simulated the effect of the press. */
  wait(node: string): void {
    this.#part(`[data-node="${node}"]`).setAttribute('aria-busy', 'true');
  }

  fail(why: string): void {
    this.#write(this.#part('.tells'), html`The shop stands still: ${why}`);
  }

  draw(scene: Scene): void {
    const { shop, parts, isOpen, isPlaying, hasEnded } = scene;
    this.#drawPicture(scene);
    this.#drawSwitches(shop);
    this.#write(this.#part('.tells'), this.#sentence(scene));
    this.#drawOnward(hasEnded);
    this.#write(this.#part('.scrubber svg'),
      trackView(parts, shop.at, isOpen));
    const range = this.#part<HTMLInputElement>('[type=range]');
    range.value = String(Math.round(placeOf(parts, shop.at)));
    if (!isPlaying) {
      range.setAttribute('aria-valuetext', placeText(parts, shop.at));
    }
    this.#write(this.#part('.play'), playSign(isPlaying));
    // Update the screen reader text only when paused, because it changes too
    // fast during playback.
    if (!isPlaying) {
      this.#write(this.#part('.aloud'), html`${
        aloud(shop, this.#hasNames).map((line) => html`<li>${line}</li>`)}`);
    }
  }

  #part<T extends HTMLElement = HTMLElement>(selector: string): T {
    return this.#root.querySelector<T>(selector)!;
  }

  #write(element: Element, { text }: Html): void {
    if (this.#written.get(element) === text) return;
    this.#written.set(element, text);
    element.innerHTML = text;
  }

  /** Shows the link into the course once the demo has ended. */
  #drawOnward(hasEnded: boolean): void {
    const onward = this.#part<HTMLAnchorElement>('.onward');
    // Copy the page's main course link, which takes returning readers to where
    // they left off.
    const start = document.querySelector<HTMLAnchorElement>('[data-steps]');
    if (hasEnded && onward.hidden && start) {
      onward.href = start.href;
      onward.textContent = start.textContent;
    }
    onward.hidden = !hasEnded;
  }

  #drawPicture({ shop, reel, speed }: Scene): void {
    const isNarrow = this.#part('.in-wide').getClientRects().length === 0;
    const layout = isNarrow ? NARROW : WIDE;
    const svg = this.#part(isNarrow ? '.in-narrow' : '.in-wide');
    const every = speed * STANDS_MS;
    const crowd = speed <= WALKS_UP_TO ? shop : {
      ...shop,
      passengers: shopAt(reel, Math.max(
        shop.at - every, Math.floor(shop.at / every) * every)).passengers,
    };
    const layers = layersOf(crowd, layout, { hasNames: this.#hasNames });
    for (const [name, drawn] of Object.entries(layers)) {
      this.#write(svg.querySelector(`[data-layer="${name}"]`)!, drawn);
    }
  }

  #drawSwitches({ machines }: Shop): void {
    for (const machine of machines) {
      const button = this.#part(`[data-node="${machine.node}"]`);
      const words = switchWords(machine);
      const span = button.querySelector('span')!;
      if (span.textContent !== words) span.textContent = words;
      button.toggleAttribute('data-off', machine.darkFor !== undefined);
      button.removeAttribute('aria-busy');
      const name = switchName(machine, this.#hasNames);
      if (button.ariaLabel !== name) button.setAttribute('aria-label', name);
    }
  }

  #sentence({ shop, reel, stretches, hasEnded }: Scene): Html {
    const chapters = stretches.map(({ chapter }) => chapter);
    if (hasEnded) return lastSentence(chapters);
    const index = Math.max(0,
      stretches.findLastIndex(({ from }) => from <= shop.at));
    const stretch = stretches[index]!;
    const told = Math.min(stretch.to, stretch.from + SETTLES_MS);
    return sentence(stretch, {
      shop: shopAt(reel, told), before: chapters.slice(0, index),
      mention: this.#hasNames ? this.#mention : undefined,
    });
  }

  /** Renders a word with its glossary card, from a template made at build
   *  time. */
  readonly #mention: Mention = (word, term) => {
    const card = this.#part<HTMLTemplateElement>(`template[data-term=${term}]`);
    return new Html(card.innerHTML.replace('WORD', html`${word}`.text)
      .replace('<a ', '<a role="button" aria-expanded="false" '));
  };
}
