// Runs the ferry shop demo's scenario, for tests of its pictures and captions.
import { readFileSync } from 'node:fs';
import { filmOf } from '../../../../site/run-history/from-journal.ts';
import { FilmReader } from '../../../../site/run-history/reader.ts';
import { ScriptRunner } from '../../../../site/cluster/script-runner.ts';
import { readStory } from '../../../../site/cluster/session-script.ts';
import { parseYaml } from '../../../../grader/base/yaml.ts';

const SHOP = new URL('../../../../site/ferry-shop/shop.txt', import.meta.url);

/** Runs the scenario for `until` seconds. `deeds` maps times in seconds to
 *  extra commands. */
export async function shopRun(
  deeds: Readonly<Record<number, string>>, until: number,
): Promise<FilmReader> {
  const story = readStory(readFileSync(SHOP, 'utf8'));
  const more = Object.entries(deeds).map(([at, text]) => (
    { at: Number(at) * 1_000, text, input: '' }));
  const playing = await ScriptRunner.begin({
    ...story, deeds: [...story.deeds, ...more],
  }, {
    parseYaml,
    readFile(name) {
      throw new Error(`the shop has no file ${name}`);
    },
  });
  await playing.playTo(until * 1_000);
  return new FilmReader(filmOf(playing.cluster.entries(), { to: playing.now }));
}
