// Files that keep their names from build to build, as a page asks for them.
// The build's id is in the address, so that the browser never takes an old copy
// for a new one. It is in the file, too: a host has only the newest.
import { link } from './link.ts';
import { loadFailure } from './load-failure.ts';

/** What `root` says of the build that it is of; the page by default. */
export function buildOf(root = document.documentElement): string | undefined {
  return root.dataset['build'];
}

/** The address of this build's file: '/sandbox.html'. */
export function addressOf(path: string): string {
  return `${link(path)}?v=${buildOf()}`;
}

/** Rejects with a load failure if the file cannot be had, or not of this
 *  build. */
export async function fetchJson<T extends object>(path: string): Promise<T> {
  const found = await fetch(addressOf(path))
    .then((response) => response.json() as Promise<T & { build: string }>)
    .catch(() => undefined);
  if (found === undefined || found.build !== buildOf()) throw loadFailure();
  return found;
}
