// Selects the names to list in each API reference page's table of contents.
import { doorEntries } from './extract-api.ts';
import { memberName } from './entry.ts';
import { HELD_AS } from './pages.ts';

/** Returns the names to list for a page: members of objects such as `ctx`,
 *  top-level exports and Kubernetes kinds. If `parts` is passed, also lists the
 *  documented types that are nested in those kinds. */
export function namesIn(room: string, parts?: 'parts'): string[] {
  return doorEntries().flatMap((entry) => {
    if (entry.room !== room || !entry.isExported) return [];
    const { name, declaredAs, members, isKind, words } = entry;
    if (HELD_AS[declaredAs] !== undefined) {
      return members.map((member) => memberName(entry, member.name));
    }
    const isWanted = isKind || !name.includes('.')
      || (parts !== undefined && words.length > 0);
    return isWanted ? [name] : [];
  });
}
