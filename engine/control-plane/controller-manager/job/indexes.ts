// Completion indexes of an indexed Job, and their string format, such as
// '0-2,5'.
// Upstream: pkg/controller/job/indexed_job_utils.go. The format matches
// upstream's.

import type * as v1 from '../../../machinery/api/v1.ts';

export const INDEX = 'batch.kubernetes.io/job-completion-index';

/** Returns the completion index from a Pod's annotations, or NaN if it has
 *  none. */
export function indexOf({ metadata: { annotations } }: v1.Pod): number {
  return Number(annotations?.[INDEX]);
}

/** Parses an index list such as '0-2,5', dropping indexes at or above
 *  `completions`. */
export function indexesIn(text = '', completions = Infinity): Set<number> {
  const indexes = new Set<number>();
  for (const part of text.split(',').filter((each) => each !== '')) {
    const [from = 0, to = from] = part.split('-').map(Number);
    const last = Math.min(to, completions - 1);
    for (let index = from; index <= last; index += 1) indexes.add(index);
  }
  return indexes;
}

/** Formats an index list. Only runs of three or more indexes become a range. */
export function indexesText(indexes: ReadonlySet<number>): string {
  const parts: string[] = [];
  const sorted = [...indexes].sort((a, b) => a - b);
  for (let i = 0; i < sorted.length;) {
    let end = i;
    while (sorted[end + 1] === sorted[end]! + 1) end += 1;
    const [first, last] = [sorted[i]!, sorted[end]!];
    parts.push(first === last ? `${first}`
      : `${first}${last === first + 1 ? ',' : '-'}${last}`);
    i = end + 1;
  }
  return parts.join(',');
}
