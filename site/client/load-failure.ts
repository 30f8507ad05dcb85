// Shows an error banner when one of the site's files fails to load, because the
// network is down or a new deployment has replaced the file.

import { NOT_LOADED } from '../worker/load-error.ts';

const SENTENCE
  = 'The course has changed or the network is away. Your code is saved.';

/** The errors for which the page has already shown its load failure banner. */
const told = new WeakSet<Error>();

/** Shows an error banner with a Reload button at the bottom of the page.
 *  Returns an error for the caller to throw, so that code waiting for the
 *  missing file does not hang. */
export function loadFailure(error = new Error(SENTENCE)): Error {
  told.add(error);
  forgetLoadFailure();
  const line = document.createElement('p');
  line.className = 'load-failure';
  line.setAttribute('role', 'alert');
  line.innerHTML = `${SENTENCE} <button class="button">Reload</button>`;
  line.lastElementChild!.addEventListener('click', () => location.reload());
  // Put the banner inside any open modal dialog, because nothing outside the
  // dialog can be clicked.
  (document.querySelector('dialog:modal') ?? document.body).append(line);
  return error;
}

/** Removes the load failure banner, for use when a failed load is retried. */
export function forgetLoadFailure(): void {
  document.querySelector('.load-failure')?.remove();
}

/** Returns true if this error is a failure to load one of the site's files, for
 *  which the page has already shown a banner. */
export function isLoadFailure(error: unknown): boolean {
  return error instanceof Error && told.has(error);
}

/** Converts a web worker's `error` event to an Error. An event without a
 *  message means that the script failed to load. */
export function workerFailure({ message }: Partial<ErrorEvent>): Error {
  return !message || message.endsWith(NOT_LOADED)
    ? loadFailure() : new Error(message);
}

// Vite fires this event whenever a dynamic import() on the page fails.
addEventListener('vite:preloadError', (event) => {
  loadFailure((event as Event & { readonly payload: Error }).payload);
});
