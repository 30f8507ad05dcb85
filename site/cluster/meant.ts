// What somebody may have meant by a line that is no command here: habits of a
// shell, and slips of the hand.
import { nearWord } from '../../grader/base/did-you-mean.ts';

/** Commands by the everyday words that lessons and pictures have for them. */
const CALLED: ReadonlyMap<string, string> = new Map([
  ['rent', 'join'], ['buy', 'join'], ['shutdown', 'shut down'],
  ['terminate', 'sell'],
]);

/** `commands` are this page's, `verbs` those of kubectl. Undefined if nothing
 *  is near. */
export function meantBy(
  line: string, commands: readonly string[], verbs: readonly string[],
): string | undefined {
  const [command = ''] = line.split(/\s/);
  const rest = line.slice(command.length);
  const watched = /^\s+(?:-\S+\s+(?:\d\S*\s+)?)*k(?:ubectl)?(\s.+)/.exec(rest);
  if (command === 'watch' && watched !== null) {
    return `kubectl${watched[1]} --watch`;
  }
  if (verbs.includes(command)) return `kubectl ${line}`;
  const near = CALLED.get(command)
    ?? nearWord(command, ['kubectl', ...commands]);
  if (near !== undefined) return near + rest;
  const verb = nearWord(command, verbs);
  return verb === undefined || rest === ''
    ? undefined : `kubectl ${verb}${rest}`;
}
