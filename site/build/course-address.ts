// Address at which the course will be. Chats read a card only from a whole
// address, which nothing but COURSE_URL tells; COURSE_BASE is enough for all
// else.

export interface CourseAddress {
  /** 'https://example.org'; absent if nobody has told it. */
  readonly site?: string;
  /** '/learn/k8s/' */
  readonly base: string;
}

const EXAMPLE = 'COURSE_URL=https://example.org/learn/k8s/';

/** Said by a build that has not been told. */
export const NO_ADDRESS = 'Chats will show no picture beside links to this '
  + `course, because the build was not told its address, as in ${EXAMPLE}.`;

function slashed(path: string): string {
  return `/${path}/`.replace(/\/{2,}/g, '/');
}

/** Throws a sentence if the variables say no address, or two. */
export function courseAddress(
  env: Readonly<Record<string, string | undefined>>,
): CourseAddress {
  const { COURSE_URL: address = '', COURSE_BASE: base } = env;
  if (address === '') return { base: base ?? '/' };
  if (!/^https?:\/\//.test(address) || !URL.canParse(address)) {
    throw new Error(`COURSE_URL is "${address}", and has to be the course's `
      + `whole address, as in ${EXAMPLE}.`);
  }
  const { origin, pathname } = new URL(address);
  const path = slashed(pathname);
  if (base !== undefined && slashed(base) !== path) {
    throw new Error(`COURSE_URL ends in ${path} and COURSE_BASE is ${
      base}: leave COURSE_BASE out.`);
  }
  return { site: origin, base: path };
}
