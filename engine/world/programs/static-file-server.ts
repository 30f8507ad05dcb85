// Serves static files for the simulated web servers.
// Upstream: busybox httpd, nginx. Range requests are not supported.

import type { Answer, Container } from './container.ts';
import { isWithin, normal } from './disk/paths.ts';
import { FileProblem } from './files.ts';

const NOT_FOUND = { status: 404, body: '404 Not Found\n' };

/** Creates a handler that serves the files under `home`. The container's file
 *  system must be mounted before the handler is called. */
export function answerFrom(container: Container, home: string): Answer {
  return (path) => {
    const [bare = '/'] = path.split('?');
    const file = bare.endsWith('/') ? `${bare}index.html` : bare;
    try {
      return { status: 200, body: container.files.read(normal(home + file)) };
    } catch (error) {
      if (!(error instanceof FileProblem)) throw error;
      return NOT_FOUND;
    }
  };
}

/** Like answerFrom, for an image whose default page is `page`. It does not need
 *  the disk unless the container's files may have changed. */
export function answerWith(
  container: Container,
  home: string,
  page: string,
): Answer {
  const fromFiles = answerFrom(container, home);
  return (path) => {
    if (container.mayServeFiles) return fromFiles(path);
    const isPage = /^\/(index\.html)?(\?|$)/.test(path);
    return isPage ? { status: 200, body: page } : NOT_FOUND;
  };
}

export function isMountedWithin(container: Container, home: string): boolean {
  return container.spec.mounts.some(({ containerPath }) =>
    isWithin(normal(containerPath), home)
      || isWithin(home, normal(containerPath)));
}
