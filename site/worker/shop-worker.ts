// Plays the home page's ferry shop with the switches that its reader pressed.
// It goes on where it can. A press changes all that follows, and much of that
// was played ahead, so another cluster comes to that moment first.
import { parseYaml } from '../../grader/base/yaml.ts';
import { filmOf } from '../board/film-of.ts';
import { Playing } from '../cluster/playing.ts';
import { readStory } from '../cluster/story.ts';
import SHOP from '../harbour/shop.txt?raw';
import type { RunSaid, RunWanted } from '../home/messages.ts';
import { BEGINS_MS } from '../home/opening.ts';
import { hop } from './hop.ts';

/** Virtual time between two looks for a newer wish. */
const SLICE_MS = 10_000;

let wanted: RunWanted | undefined;
let isBusy = false;
let playing: Playing | undefined;
/** Presses of `playing`, as text. */
let played = '';
/** Stands ready for the next press, so that its reader need not wait long. */
let next: Promise<Playing> | undefined;

function say(said: RunSaid): void {
  postMessage(said);
}

/** Brings a shop to the first moment at which a switch can be pressed. */
async function open(): Promise<Playing> {
  const shop = await Playing.begin(readStory(SHOP), {
    parseYaml, options: { hop },
    readFile(name) {
      throw new Error(`the shop has no file ${name}`);
    },
  });
  await shop.playTo(BEGINS_MS);
  return shop;
}

async function begin({ presses }: RunWanted): Promise<Playing> {
  const text = JSON.stringify(presses);
  if (playing !== undefined && text === played) return playing;
  const ready = next ?? open();
  next = undefined;
  const shop = await ready;
  for (const press of presses) {
    await shop.playTo(press.at);
    await shop.enter(press.text, '');
  }
  playing = shop;
  played = text;
  return shop;
}

async function play(wish: RunWanted): Promise<void> {
  const shop = await begin(wish);
  for (const [index, until] of wish.until.entries()) {
    while (shop.now < until) {
      await shop.playTo(Math.min(until, shop.now + SLICE_MS));
      await hop();
      if (wanted !== wish) return;
    }
    const film = filmOf(shop.cluster.entries(), { to: shop.now });
    say({ id: wish.id, film, isWhole: index === wish.until.length - 1 });
  }
}

export async function hear({ data }: MessageEvent): Promise<void> {
  wanted = data as RunWanted;
  if (isBusy) return;
  isBusy = true;
  for (let wish; wish !== wanted;) {
    wish = wanted;
    try {
      await play(wish);
    } catch (error) {
      playing = undefined;
      say({ id: wish.id, failed: String(error) });
    }
  }
  isBusy = false;
  next ??= open();
}
