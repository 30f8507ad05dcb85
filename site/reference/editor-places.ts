// The reference's addresses for the editor: by the file that declares a name,
// as the editor's declarations are called.
import { link } from '../client/link.ts';
import { doorEntries } from './door.ts';
import { memberName } from './entry.ts';

/** Where the reference tells of a type, and how it calls the members. */
export interface Place {
  readonly href: string;
  /** 'ctx.' before 'log'. */
  readonly members: string;
  /** Of a function, in the reference's words. */
  readonly signature?: string;
}

/** '/engine/machinery/api/key.d.ts keyOf' -> its place. */
export type Places = Readonly<Record<string, Place>>;

export function editorPlaces(): Places {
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
