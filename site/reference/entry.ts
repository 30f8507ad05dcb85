// The data model of an entry in the API reference.
import { HELD_AS } from './pages.ts';

/** A fragment of a signature. `to` is the name of the reference entry that the
 *  fragment links to. */
export interface Piece {
  readonly text: string;
  readonly to?: string;
}

export interface Member {
  readonly name: string;
  readonly signature: readonly Piece[];
  /** The paragraphs of the doc comment. */
  readonly words: readonly string[];
}

export interface Entry extends Member {
  /** The name to import, such as 'keyOf' or 'v1.Pod'. Unexported types use
   *  their declared name. */
  readonly name: string;
  /** The slug of the reference page that shows the entry. */
  readonly room: string;
  /** The declaring file relative to engine/, such as 'machinery/api/pod.ts'. */
  readonly file: string;
  /** The unqualified name in the declaration, such as 'Pod'. */
  readonly declaredAs: string;
  readonly kind: 'function' | 'value' | 'type';
  /** The types in the interface's `extends` clause. */
  readonly extended: readonly Piece[];
  readonly members: readonly Member[];
  readonly isExported: boolean;
  /** True for Kubernetes kinds, such as Pod. */
  readonly isKind: boolean;
}

/** Returns a member's display name and page anchor, such as 'ctx.log' for
 *  ComponentContext's `log`, or 'v1.Pod.spec'. */
export function memberName(
  { name, declaredAs }: Pick<Entry, 'name' | 'declaredAs'>, member: string,
): string {
  return `${HELD_AS[declaredAs] ?? name}.${member}`;
}
