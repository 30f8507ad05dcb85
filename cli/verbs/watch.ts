// clusterwright watch: a verdict on every save. First the run that failed
// last, then each scenario once, then all seeds and orderings.

import { placeNamed } from '../course/course.ts';
import type { Place } from '../course/course.ts';
import { loadExercise } from '../course/exercises.ts';
import { TextJudge } from '../judging/judging.ts';
import { openStanding } from '../progress/standing.ts';
import type { Standing } from '../progress/standing.ts';
import { placeOf } from '../progress/workplace.ts';
import { readArguments } from '../terminal/arguments.ts';
import { listenToKeys } from '../terminal/keys.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { makeFile } from './run.ts';
import { Rounds } from './watch/rounds.ts';
import { onSave } from './watch/file-watcher.ts';
import { Screen } from './watch/screen.ts';

interface Tools {
  readonly terminal: Terminal;
  readonly standing: Standing;
  readonly judge: TextJudge;
  readonly key: string | undefined;
}

/** What ends the watching of one exercise. */
type End = 'quit' | Place;

export async function runWatch(
  args: readonly string[],
  terminal: Terminal,
): Promise<number> {
  const read = readArguments(args, { key: { type: 'string' } });
  let place = placeNamed(read.words[0]);
  const standing = openStanding(terminal);
  const judge = new TextJudge();
  const tools: Tools = {
    terminal, standing, judge, key: read.text('key'),
  };
  try {
    for (;;) {
      const { end, hasPassed } = await watchOne(place, tools);
      if (end === 'quit') return hasPassed ? 0 : 1;
      place = end;
    }
  } finally {
    judge.close();
  }
}

async function watchOne(
  place: Place,
  { terminal, standing, judge, key }: Tools,
): Promise<{ end: End; hasPassed: boolean }> {
  const loaded = await loadExercise(place.slug);
  makeFile(place, loaded.starter, terminal);
  const screen = new Screen({ place, loaded, standing, terminal });
  const rounds = new Rounds({
    loaded, judge, standing, key, file: placeOf(place), screen,
  });
  const stopWatching = onSave(placeOf(place), () => rounds.begin());
  const end = await new Promise<End>((done) => {
    const stopKeys = listenToKeys((key) => {
      if (key === 'r') rounds.again();
      const wish = screen.press(key);
      if (wish === undefined) return;
      stopKeys();
      done(wish);
    }, () => done('quit'));
    rounds.begin();
  });
  stopWatching();
  await rounds.stop();
  return { end, hasPassed: screen.hasPassed };
}
