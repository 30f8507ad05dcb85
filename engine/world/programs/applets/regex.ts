// Translates POSIX regular expressions to JavaScript. Supports both the
// extended and the basic syntax. In the basic syntax, the operators are written
// \( \) \{ \} \+ \? \|.
// Upstream: regcomp of the C library. Unlike POSIX, the leftmost match that is
// found here is not necessarily the longest.

import { CLASSES } from '../shell/glob.ts';

/** Thrown for a regular expression that does not parse. */
export class PatternProblem extends Error {}

export function regexOf(
  source: string,
  isExtended: boolean,
  flags = '',
): RegExp {
  let text = '';
  for (let i = 0; i < source.length; i += 1) {
    const c = source[i]!;
    if (c === '[') {
      const set = /^\[\^?\]?(\[:\w+:\]|[^\]])*\]/.exec(source.slice(i))?.[0];
      if (set !== undefined) {
        text += setOf(set);
        i += set.length - 1;
        continue;
      }
    }
    if (c === '\\') {
      i += 1;
      const next = source[i] ?? '\\';
      text += !isExtended && '(){}+?|'.includes(next) ? next : `\\${next}`;
    } else if (!isExtended && '(){}+?|'.includes(c)) text += `\\${c}`;
    else if (!isExtended && c === '*' && (i === 0 || source[i - 1] === '^')) {
      text += '\\*';
    } else text += c;
  }
  try {
    // "\<" and "\>" match word boundaries.
    return new RegExp(text.replace(/\\[<>]/g, '\\b'), flags);
  } catch {
    throw new PatternProblem(`bad regex '${source}'`);
  }
}

function setOf(set: string): string {
  return set
    .replace(/^\[(\^?)\]/, '[$1\\]')
    .replace(/\[:(\w+):\]/g, (_all, name: string) => CLASSES[name] ?? '')
    .replace(/(?!^)\[/g, '\\[');
}
