// Where things are, below whatever path the site is served under.

const BASE = import.meta.env.BASE_URL.replace(/\/$/, '');

/** An address within the site: link('/exercises/'). */
export function link(path: string): string {
  return `${BASE}${path}`;
}

export function lessonLink(slug: string): string {
  return link(`/course/${slug}/`);
}

export function exerciseLink(slug: string): string {
  return link(`/exercises/${slug}/`);
}

/** Short addresses have a card of their own in chats, and lead on with all that
 *  stands behind their #. */
export function questionLink(name: string): string {
  return link(`/q/${name}/`);
}

/** Gives the short address of a failed check. */
export function failureLink(exercise: string, check: string): string {
  return link(`/x/${exercise}/${check}/`);
}
