// The recordings that a lesson may quote, by name.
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
  // Only steps with manifests need them, and rows do not.
  const bare = text.replace(/"manifest": ?\d+/g, '"manifest": 1');
  return readRecording(bare, '# manifest 1\n');
}

/** A recording and its repeats, by name. */
export function repeatsOf(name: string): readonly string[] {
  const own = new RegExp(`/${name}(\\.r\\d+)?\\.jsonl$`);
  return Object.keys(FILES).filter((path) => own.test(path)).sort()
    .map((path) => path.slice(path.lastIndexOf('/') + 1, -'.jsonl'.length));
}
