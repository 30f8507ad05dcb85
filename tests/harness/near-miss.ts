// Returns the source of an exercise's near-miss (a known wrong answer), for
// tests that submit one.
import { learnerText } from '../../cli/course/exercise-files.ts';
import { folderNamed } from '../../cli/course/load-exercise.ts';
import { readText, ROOT } from '../../cli/course/files.ts';
import { readNearMisses } from '../../cli/course/near-misses.ts';

export function nearMiss(slug: string, name: string): string {
  const folder = folderNamed(slug, ROOT);
  const file = `${folder}/proofs/near-misses.txt`;
  const found = readNearMisses(readText(ROOT, file),
    learnerText(folder, 'solution.ts', ROOT), file).get(name);
  if (found === undefined) throw new Error(`${file} has no "${name}"`);
  return found.text;
}
