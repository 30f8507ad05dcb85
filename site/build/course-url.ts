// Determines the URL at which the course is deployed. Link previews in chat
// apps need an absolute URL, which only COURSE_URL provides. COURSE_BASE is
// enough for everything else.

export interface CourseAddress {
  /** The origin, such as 'https://example.org'. Absent if COURSE_URL is not
   *  set. */
  readonly site?: string;
  /** The base path, such as '/learn/k8s/'. */
  readonly base: string;
}

const EXAMPLE = 'COURSE_URL=https://example.org/learn/k8s/';

/** The warning that the build prints when COURSE_URL is not set. */
export const NO_ADDRESS = 'Chats will show no picture beside links to this '
  + `course, because the build was not told its address, as in ${EXAMPLE}.`;

function slashed(path: string): string {
  return `/${path}/`.replace(/\/{2,}/g, '/');
}

/** Reads COURSE_URL and COURSE_BASE. Throws if COURSE_URL is not an absolute
 *  HTTP(S) URL, or if the two variables disagree. */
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
