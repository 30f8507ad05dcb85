// What a page says when one of the course's files does not arrive: the network
// is away, or a new deployment has replaced the file.

import { NOT_LOADED } from '../worker/not-loaded.ts';

const SENTENCE
  = 'The course has changed or the network is away. Your code is saved.';

/** The errors that the reader was told of in these words. */
const told = new WeakSet<Error>();

/** Says the sentence at the foot of the page, with a button that reloads.
 *  Gives an error to throw, so that whoever waits for the file goes on. */
export function loadFailure(error = new Error(SENTENCE)): Error {
  told.add(error);
  forgetLoadFailure();
  const line = document.createElement('p');
  line.className = 'load-failure';
  line.setAttribute('role', 'alert');
  line.innerHTML = `${SENTENCE} <button class="button">Reload</button>`;
  line.lastElementChild!.addEventListener('click', () => location.reload());
  // While a modal dialog is open, nothing outside of it can be clicked.
  (document.querySelector('dialog:modal') ?? document.body).append(line);
  return error;
}

/** Takes the sentence away, because what failed is tried again. */
export function forgetLoadFailure(): void {
  document.querySelector('.load-failure')?.remove();
}

/** True if the page already tells the reader of this error. */
export function isLoadFailure(error: unknown): boolean {
  return error instanceof Error && told.has(error);
}

/** Makes the error to throw for an `error` event of a worker. Scripts that did
 *  not load have an event without a message. */
export function workerFailure({ message }: Partial<ErrorEvent>): Error {
  return !message || message.endsWith(NOT_LOADED)
    ? loadFailure() : new Error(message);
}

// Vite fires this for each import() of a page that fails.
addEventListener('vite:preloadError', (event) => {
  loadFailure((event as Event & { readonly payload: Error }).payload);
});
