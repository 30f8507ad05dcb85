// Plays a lesson's scenario for a player that asks for it.
import { playLesson } from '../client/lesson-run.ts';
import type { RunSaid, RunWanted } from '../widgets/player/again.ts';

function say(said: RunSaid): void {
  postMessage(said);
}

export async function hear({ data }: MessageEvent): Promise<void> {
  const { run, seed } = data as RunWanted;
  try {
    const tell = (events: number): void => say({ events });
    say({ data: await playLesson(run, { seed, tell }) });
  } catch (error) {
    say({ failed: error instanceof Error ? error.message : String(error) });
  }
}
