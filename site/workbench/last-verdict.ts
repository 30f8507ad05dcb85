// Stores each exercise's latest grading result together with the graded code,
// so that the result survives a reload. Results stay on this device. An
// exported progress file only says what failed.
import { clear, createStore, get, set } from 'idb-keyval';
import type { UseStore } from 'idb-keyval';
import { VERDICT_VERSION } from '../../grader/verdict/verdict.ts';
import type { Verdict } from '../../grader/verdict/verdict.ts';

export interface GradedText {
  readonly verdict: Verdict;
  readonly text: string;
}

let store: UseStore | undefined;

function opened(): UseStore {
  return store ??= createStore('clusterwright-verdicts', 'last');
}

export async function keepVerdict(
  slug: string, judged: GradedText,
): Promise<void> {
  await set(slug, judged, opened()).catch(() => {
    // Ignore the error. The result is still shown, but is lost on reload.
  });
}

/** Returns the stored verdict, or undefined if there is none in the current
 *  format. */
export async function lastVerdict(
  slug: string,
): Promise<GradedText | undefined> {
  const judged = await get<GradedText>(slug, opened()).catch(() => undefined);
  return judged?.verdict.version === VERDICT_VERSION ? judged : undefined;
}

export function forgetVerdicts(): Promise<void> {
  return clear(opened());
}
