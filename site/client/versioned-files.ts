// Fetches files whose names stay the same across builds. Adding the build ID to
// the URL bypasses stale browser caches. The build ID inside the file is
// checked too, because the server may have moved on to a newer build.
import { link } from './link.ts';
import { loadFailure } from './load-failure.ts';

/** Returns the build ID of `root`, which defaults to the current page. */
export function buildOf(root = document.documentElement): string | undefined {
  return root.dataset['build'];
}

/** Returns the URL of a path such as '/sandbox.html', with the build ID
 *  added. */
export function addressOf(path: string): string {
  return `${link(path)}?v=${buildOf()}`;
}

/** Fetches a JSON file. Rejects with a load failure if the request fails or the
 *  file belongs to another build. */
export async function fetchJson<T extends object>(path: string): Promise<T> {
  const found = await fetch(addressOf(path))
    .then((response) => response.json() as Promise<T & { build: string }>)
    .catch(() => undefined);
  if (found === undefined || found.build !== buildOf()) throw loadFailure();
  return found;
}
