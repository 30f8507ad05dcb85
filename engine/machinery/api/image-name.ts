// What an image's name means in full.
// Upstream: distribution/reference ParseDockerRef. Same.

import { remembering } from '../base/memo.ts';

const LIBRARY = 'docker.io/library/';

/** 'busybox' means docker.io/library/busybox:latest. Beside a digest a tag says
 *  nothing. */
export const wholeName = remembering(256, (image) => {
  const [first = '', ...rest] = image.split('/');
  const isHost = rest.length > 0
    && (/[.:]/.test(first) || first === 'localhost');
  const path = isHost ? image
    : rest.length > 0 ? `docker.io/${image}` : `${LIBRARY}${image}`;
  const [named = '', digest] = path.split('@');
  return digest === undefined ? withTag(path)
    : `${withTag(named).replace(/:[^:]*$/, '')}@${digest}`;
});

/** Why nobody can have an image of that name; undefined if somebody might. */
export function imageNameProblem(image: string): string | undefined {
  const [named = '', digest = 'sha256:0'] = image.split('@');
  const tag = /:([^/:]*)$/.exec(named)?.[1];
  const path = tag === undefined ? named : named.slice(0, -tag.length - 1);
  const hasHost = /^([^/]*[.:][^/]*|localhost)\//.test(path);
  const own = hasHost ? path.slice(path.indexOf('/') + 1) : path;
  if (/[A-Z]/.test(own)) {
    const whole = own.includes('/') ? own : `library/${own}`;
    return `invalid reference format: repository name (${whole}) must be `
      + 'lowercase';
  }
  const isName = own.split('/').every((part) =>
    /^[a-z0-9]+((\.|_{1,2}|-+)[a-z0-9]+)*$/.test(part));
  const isTag = tag === undefined || /^\w[\w.-]{0,127}$/.test(tag);
  return isName && isTag && /^[a-z0-9]+:[a-f0-9]+$/.test(digest)
    ? undefined : 'invalid reference format';
}

/** The last part of its path: 'app' of 'ghcr.io/me/app:1.2@sha256:…'. */
export function imageName(image: string): string {
  const [withTag = ''] = image.split('@');
  const last = withTag.slice(withTag.lastIndexOf('/') + 1);
  return last.split(':')[0]!;
}

/** 'busybox' is 'busybox:latest'; a port's colon is no tag's. */
export function withTag(image: string): string {
  const hasTag = image.lastIndexOf(':') > image.lastIndexOf('/');
  return hasTag ? image : `${image}:latest`;
}
