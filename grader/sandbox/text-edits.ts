// Applies a batch of edits to a string. Offsets refer to the original string.

export interface Edit {
  readonly from: number;
  /** The end offset of the replaced range. If omitted, the edit only
   *  inserts. */
  readonly to?: number;
  readonly text: string;
  /** Whether this edit closes a wrapper that an earlier edit in the list
   *  opened. */
  readonly isEnd?: boolean;
}

/** Applies the edits, which may be in any order. At the same offset, closing
 *  edits go first, innermost to outermost, followed by the opening ones. */
export function edited(text: string, edits: readonly Edit[]): string {
  const ordered = edits
    .map((edit, i) => ({ ...edit, order: edit.isEnd ? -1 - i : i }))
    .sort((a, b) => a.from - b.from || a.order - b.order);
  const parts: string[] = [];
  let at = 0;
  for (const edit of ordered) {
    parts.push(text.slice(at, edit.from), edit.text);
    at = edit.to ?? edit.from;
  }
  return [...parts, text.slice(at)].join('');
}
