// Runs the home page demo at build time to get its first frame. Also measures
// how long a power cut goes unnoticed, for readers without JavaScript.
import { parseYaml } from '../../grader/base/yaml.ts';
import { filmOf } from '../run-history/from-journal.ts';
import { FilmReader } from '../run-history/reader.ts';
import { ScriptRunner } from '../cluster/script-runner.ts';
import { readStory } from '../cluster/session-script.ts';
import { shopAt } from '../ferry-shop/shop-state.ts';
import SHOP from '../ferry-shop/shop.txt?raw';
import type { Shop } from '../ferry-shop/shop-state.ts';
import { stretchesOf } from './demo-phases.ts';
import { OPENS_MS } from './start-times.ts';

const NOTICED_BY_MS = 60_000;

export interface Still {
  readonly shop: Shop;
  /** The seconds until Kubernetes notices that node-2 has lost power. */
  readonly silence: number;
  /** The number of user requests that fail before Kubernetes notices the node's
   *  power loss. */
  readonly inVain: number;
}

export async function still(): Promise<Still> {
  const story = readStory(SHOP);
  const cut = { at: OPENS_MS + 1, text: 'crash node-2', input: '' };
  const playing = await ScriptRunner.begin({
    ...story, deeds: [...story.deeds, cut],
  }, {
    parseYaml,
    readFile(name) {
      throw new Error(`the shop has no file ${name}`);
    },
  });
  await playing.playTo(cut.at + NOTICED_BY_MS);
  const reel = new FilmReader(filmOf(playing.cluster.entries(), {
    to: playing.now,
  }));
  const unseen = stretchesOf(reel, cut.at, playing.now)[0]!;
  return {
    shop: shopAt(reel, OPENS_MS),
    silence: Math.round((unseen.to - unseen.from) / 1_000),
    inVain: shopAt(reel, unseen.to).inVain,
  };
}
