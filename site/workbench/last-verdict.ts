// The last verdict on each exercise and the text that it is about, so that a
// reload does not take them away. They stay on this device: an exported file
// says only what failed.
import { clear, createStore, get, set } from 'idb-keyval';
import type { UseStore } from 'idb-keyval';
import { VERDICT_VERSION } from '../../grader/verdict/verdict.ts';
import type { Verdict } from '../../grader/verdict/verdict.ts';

export interface Judged {
  readonly verdict: Verdict;
  readonly text: string;
}

let store: UseStore | undefined;

function opened(): UseStore {
  return store ??= createStore('clusterwright-verdicts', 'last');
}

export async function keepVerdict(slug: string, judged: Judged): Promise<void> {
  await set(slug, judged, opened()).catch(() => {
    // The result is shown all the same; it is only not there after a reload.
  });
}

/** Undefined if there is none that this page could draw. */
export async function lastVerdict(slug: string): Promise<Judged | undefined> {
  const judged = await get<Judged>(slug, opened()).catch(() => undefined);
  return judged?.verdict.version === VERDICT_VERSION ? judged : undefined;
}

export function forgetVerdicts(): Promise<void> {
  return clear(opened());
}
