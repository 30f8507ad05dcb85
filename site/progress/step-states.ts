// Reads the progress stored in this browser (lessons read, exercises started or
// passed) and shows it in the page's lists of lessons and exercises.
import { readMarks } from '../client/read-lessons.ts';

export type StepState = 'read' | 'passed' | 'started';

/** Progress keyed by lesson or exercise ID, such as 'lesson/one-command' or
 *  'exercise/first-loop'. */
export type StepStates = ReadonlyMap<string, StepState>;

export async function stepStates(): Promise<StepStates> {
  const states = new Map<string, StepState>();
  for (const slug of Object.keys(readMarks())) {
    states.set(`lesson/${slug}`, 'read');
  }
  const { allWork } = await import('../workbench/store.ts');
  for (const [slug, { hasPassed, best, text }] of await allWork()) {
    const isStarted = best !== undefined || text !== undefined;
    if (hasPassed === true) states.set(`exercise/${slug}`, 'passed');
    else if (isStarted) states.set(`exercise/${slug}`, 'started');
  }
  return states;
}

/** Updates the progress indicator of every element with a `data-step`
 *  attribute. */
export function showStates(states: StepStates): void {
  for (const item of document.querySelectorAll<HTMLElement>('[data-step]')) {
    const state = states.get(item.dataset['step'] ?? '');
    const sign = item.querySelector<HTMLElement>('.step-state');
    if (!sign) continue;
    sign.dataset['state'] = state ?? '';
    sign.textContent = state ?? '';
  }
}
