// Builds the table that links names in the code editor to the API reference.
// The table is keyed by the .d.ts paths that the editor uses.
import { link } from '../client/link.ts';
import { doorEntries } from './extract-api.ts';
import { memberName } from './entry.ts';

/** The reference URLs for a declaration and its members. */
export interface DocLink {
  readonly href: string;
  /** The URL prefix for the declaration's members. For example, appending 'log'
   *  to '…#ctx.' gives the URL of ctx.log. */
  readonly members: string;
  /** A function's signature as the reference shows it. */
  readonly signature?: string;
}

/** Reference URLs keyed by file and name, such as
 *  '/engine/machinery/api/key.d.ts keyOf'. */
export type DocLinks = Readonly<Record<string, DocLink>>;

export function editorPlaces(): DocLinks {
  return Object.fromEntries(doorEntries().map((entry) => {
    const { file, declaredAs, room, name, kind } = entry;
    const signature = entry.signature.map(({ text }) => text).join('');
    const page = link(`/reference/${room}/#`);
    return [`/engine/${file.replace(/\.ts$/, '.d.ts')} ${declaredAs}`, {
      href: page + name, members: page + memberName(entry, ''),
      ...(kind === 'function' ? { signature } : {}),
    }];
  }));
}
