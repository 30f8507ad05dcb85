// Registers the service worker that caches the course for offline use.
// Registration is delayed so that the page's own resources load first.
import { link } from './link.ts';

const WAIT_MS = 2_000;

function keepOffline(): void {
  // Service workers need a secure context, and private windows may refuse them.
  // The course still works online, so the error is ignored.
  navigator.serviceWorker?.register(link('/service-worker.js'))
    .catch(() => {});
}

if (import.meta.env.PROD) {
  addEventListener('load', () => setTimeout(keepOffline, WAIT_MS));
}
