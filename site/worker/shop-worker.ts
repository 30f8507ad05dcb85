// The web worker that simulates the home page demo. It continues the current
// run when it can. When the user presses a node's power switch, everything
// simulated past that time is invalid, so the worker replays all presses on a
// fresh cluster.
import { parseYaml } from '../../grader/base/yaml.ts';
import { filmOf } from '../run-history/from-journal.ts';
import { ScriptRunner } from '../cluster/script-runner.ts';
import { readStory } from '../cluster/session-script.ts';
import SHOP from '../ferry-shop/shop.txt?raw';
import type { RunResponse, RunRequest } from '../home/worker-messages.ts';
import { BEGINS_MS } from '../home/start-times.ts';
import { hop } from './yield-to-event-loop.ts';

/** How much simulated time to run before checking whether the page has sent a
 *  newer message. */
const SLICE_MS = 10_000;

let wanted: RunRequest | undefined;
let isBusy = false;
let playing: ScriptRunner | undefined;
/** The user's presses of the nodes' power switches in the home page demo that
 *  the current simulation has applied, as JSON. */
let played = '';
/** A fresh cluster prepared in advance. The home page demo restarts the
 *  simulation whenever the user switches a node on or off, and this makes that
 *  quick. */
let next: Promise<ScriptRunner> | undefined;

function say(said: RunResponse): void {
  postMessage(said);
}

/** Starts a cluster and runs it to the earliest time at which the user can
 *  press a node's power switch. */
async function open(): Promise<ScriptRunner> {
  const shop = await ScriptRunner.begin(readStory(SHOP), {
    parseYaml, options: { hop },
    readFile(name) {
      throw new Error(`the shop has no file ${name}`);
    },
  });
  await shop.playTo(BEGINS_MS);
  return shop;
}

async function begin({ presses }: RunRequest): Promise<ScriptRunner> {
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

async function play(wish: RunRequest): Promise<void> {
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
  wanted = data as RunRequest;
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
