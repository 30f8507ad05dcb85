// Compares the contents of two writes that look identical in a timeline. For
// example, Pods with different images both appear as "created pod/web".

import type { EntryOf, JournalEntry } from '../machinery/contract/journal.ts';
import { changesOf } from './change.ts';

/** Compares a write by the learner's code with the reference solution's.
 *  Returns the first differing field as ' path=value' for each of the two, or
 *  two empty strings if they match. Timestamps are ignored. */
export function contentsOf(
  yours: JournalEntry, reference: JournalEntry,
): readonly [string, string] {
  if (yours.kind !== 'stored' || reference.kind !== 'stored') return ['', ''];
  const found = Object.entries(changesOf(wish(reference), wish(yours)))
    .find(([, values]) => !values.every(isTime));
  if (found === undefined) return ['', ''];
  const [path, [theirs, mine]] = found;
  return [` ${path}=${short(mine)}`, ` ${path}=${short(theirs)}`];
}

/** Extracts the fields of a stored object that its writer controls, omitting
 *  those that the API server sets. */
function wish({ after, subresource }: EntryOf<'stored'>): object {
  const { metadata, spec, status } = (after ?? {}) as {
    readonly metadata?: { readonly labels?: unknown;
      readonly annotations?: unknown };
    readonly spec?: unknown;
    readonly status?: unknown;
  };
  if (subresource === 'status') return { status };
  const { labels, annotations } = metadata ?? {};
  return { metadata: { labels, annotations }, spec };
}

function isTime(value: unknown): boolean {
  return typeof value === 'string' && /^\d{4}-\d\d-\d\dT/.test(value);
}

const VALUE_MAX = 60;

function short(value: unknown): string {
  if (value === null) return 'none';
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length <= VALUE_MAX ? text : `${text.slice(0, VALUE_MAX)}…`;
}
