// Plays an exercise's scenario with a learner's text and with the engine's own
// part, and words both runs for the terminal.

import { cleanLine } from '@clusterwright/grader';
import { submissionOf } from '../../grader/judge/judge-file.ts';
import { playSideBySide } from '../../grader/judge/side-by-side.ts';
import type { SideBySide } from '../../grader/judge/side-by-side.ts';
import type { LoadedExercise } from '../course/exercises.ts';
import { hop } from '../hop.ts';
import { ChildSandboxes } from '../sandbox/child-sandbox.ts';
import { pairedLines } from '../terminal/paired-table.ts';
import type { Look } from '../terminal/terminal.ts';
import { hanging } from '../terminal/wrap.ts';

/** SubmissionError: the text does not compile or load. */
export async function sideBySideOf(
  { exercise, ground, reference }: LoadedExercise, text: string,
): Promise<SideBySide> {
  const { program } = submissionOf(exercise, ground, text);
  const sandboxes = new ChildSandboxes();
  try {
    const sandbox = await sandboxes.open();
    await sandbox.load(program);
    return await playSideBySide(exercise, {
      yours: { realm: () => sandbox.realm() }, solution: reference, hop,
    });
  } finally {
    sandboxes.close();
  }
}

/** Shows all steps, or those that are worth a first look. */
export function sideBySideLines(
  both: SideBySide, extent: 'all' | 'focus', look: Look,
): string[] {
  const { scenario, seed, other, sentence, steps, focus } = both;
  const shown = extent === 'all' ? steps : steps.slice(...focus);
  const part = shown.length === steps.length ? ''
    : `, steps ${focus[0] + 1} to ${focus[1]}`;
  return [
    look.ink('head',
      ` Yours beside ${other}: ${scenario}, seed ${seed}${part}`),
    '',
    ...pairedLines(shown, look, other),
    '',
    ...hanging(' ', cleanLine(sentence), look.width),
  ];
}
