// Shell glob patterns (*, ? and [a-z]), as used in file names, `case` and
// ${x%…}.
// Upstream: fnmatch and glob of the C library.

import { normal } from '../files.ts';
import type { FileTree } from '../files.ts';

const PLAIN = /[.+^${}()|\\/]/;

/** Escapes a string so that it matches literally in a pattern. */
export function literal(text: string): string {
  return text.replace(/[*?[\]\\]/g, '\\$&');
}

export function isPattern(text: string): boolean {
  return /(^|[^\\])([*?]|\[.*\])/.test(text);
}

/** Translates a glob pattern into the source of an equivalent regular
 *  expression. */
export function patternSource(pattern: string, any = '[^]'): string {
  let source = '';
  for (let i = 0; i < pattern.length; i += 1) {
    const c = pattern[i]!;
    const set = c === '['
      ? /^\[(!?)(\]?[^\]]*)\]/.exec(pattern.slice(i)) : null;
    if (c === '*') source += `${any}*`;
    else if (c === '?') source += any;
    else if (set !== null) {
      const inside = set[2]!.replace(/\\/g, '\\\\').replace(/\]/g, '\\]')
        .replace(/\[:(\w+):\\\]/g, (_all, name: string) => CLASSES[name] ?? '');
      source += `[${set[1] === '' ? '' : '^'}${inside}]`;
      i += set[0].length - 1;
    } else {
      const plain = c === '\\' ? pattern[i += 1] ?? '' : c;
      source += PLAIN.test(plain) || '*?[]'.includes(plain)
        ? `\\${plain}` : plain;
    }
  }
  return source;
}

/** The POSIX character classes, such as [[:digit:]]. */
export const CLASSES: Readonly<Record<string, string>> = {
  alnum: 'a-zA-Z0-9', alpha: 'a-zA-Z', blank: ' \\t', digit: '0-9',
  lower: 'a-z', punct: '!-\\/:-@\\[-`{-~', space: ' \\t\\n\\r\\f\\v',
  upper: 'A-Z', xdigit: '0-9a-fA-F',
};

export function matchesPattern(text: string, pattern: string): boolean {
  return compiled(`^${patternSource(pattern)}$`).test(text);
}

/** Compiles a regular expression. An invalid one, such as [z-a], matches
 *  nothing. */
export function compiled(source: string, flags = ''): RegExp {
  try {
    return new RegExp(source, flags);
  } catch {
    return /$^/;
  }
}

/** Expands a glob to the matching paths, in sorted order. The list may be
 *  empty. */
export function filesMatching(
  files: FileTree,
  directory: string,
  pattern: string,
): readonly string[] {
  const isAbsolute = pattern.startsWith('/');
  let found = [isAbsolute ? '/' : ''];
  for (const part of pattern.split('/').filter((each) => each !== '')) {
    const next = compiled(`^${patternSource(part, '[^/]')}$`);
    found = found.flatMap((parent) => {
      const at = normal(isAbsolute ? parent : `${directory}/${parent}`);
      const below = parent === '' || parent === '/' ? parent : `${parent}/`;
      if (!isPattern(part)) {
        const path = below + part.replace(/\\(.)/g, '$1');
        const whole = isAbsolute ? path : `${directory}/${path}`;
        return files.has(whole) ? [path] : [];
      }
      return files.isDirectory(at) ? files.list(at)
        .filter((name) => next.test(name)
          && (!name.startsWith('.') || part.startsWith('.')))
        .map((name) => below + name) : [];
    });
  }
  return found;
}
