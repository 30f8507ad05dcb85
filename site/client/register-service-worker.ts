// Has the browser keep the course for times without a network. It begins when
// the page is there and has had time to fetch what it shows first.
import { link } from './link.ts';

const WAIT_MS = 2_000;

function keepOffline(): void {
  // Only secure contexts have service workers, and a private window may refuse
  // one. The course then needs its network, and nobody has to be told.
  navigator.serviceWorker?.register(link('/service-worker.js'))
    .catch(() => {});
}

if (import.meta.env.PROD) {
  addEventListener('load', () => setTimeout(keepOffline, WAIT_MS));
}
