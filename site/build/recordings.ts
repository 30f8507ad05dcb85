// Loads the real-cluster recordings that lessons can show.
import { readRecording } from '../../grader/parity/recording/index.ts';
import type { Recording } from '../../grader/parity/recording/index.ts';

const FILES = import.meta.glob<string>(
  '/recordings/cluster/*.jsonl',
  { query: '?raw', import: 'default' },
);

export async function loadRecording(name: string): Promise<Recording> {
  const load = FILES[`/recordings/cluster/${name}.jsonl`];
  if (load === undefined) {
    throw new Error(`there is no recording recordings/cluster/${name}.jsonl`);
  }
  const text = await load();
  // The event table does not use manifests, so point every step at one empty
  // manifest instead of loading the real ones.
  const bare = text.replace(/"manifest": ?\d+/g, '"manifest": 1');
  return readRecording(bare, '# manifest 1\n');
}

/** Returns the name of a recording, along with the names of any repeat
 *  recordings of the same scenario (NAME.r1 and so on). */
export function repeatsOf(name: string): readonly string[] {
  const own = new RegExp(`/${name}(\\.r\\d+)?\\.jsonl$`);
  return Object.keys(FILES).filter((path) => own.test(path)).sort()
    .map((path) => path.slice(path.lastIndexOf('/') + 1, -'.jsonl'.length));
}
