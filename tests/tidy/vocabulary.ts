// Finds private jargon in the documentation. Each word is paired with the
// standard term that readers can understand and search for.
import { linesOf } from './tree.ts';
import type { Finding, SourceFile } from './tree.ts';

const PLAIN_WORDS: readonly (readonly [RegExp, string])[] = [
  [/\banew\b/i, 'again'],
  [/\bmend(s|ed|ing)?\b/i, 'fix'],
  [/\bheld against\b/i, 'compared with'],
  [/\bmade-up worlds?\b/i, 'generated scenarios'],
  [/\bsigns? of life\b/i, 'heartbeat'],
  [/\bdoors?\b/i, 'entry point, or endpoint'],
  [/\bwish(es)?\b/i, 'desired state, or preference'],
  [/\b(somebody|nobody|whoever)\b/i, 'the component or user that is meant'],
];

const MANUAL = /^((docs|design)\/)?[^/]+\.md$/;
/** Matches inline code and link targets. They are not checked, because a file's
 *  name may contain a jargon word. */
const CODE = /`[^`]*`|\]\([^)]*\)/g;

export function privateWords(files: readonly SourceFile[]): Finding[] {
  return files.filter(({ path }) => MANUAL.test(path)).flatMap((file) => {
    let isFenced = false;
    return linesOf(file).flatMap((text, index) => {
      if (/^\s*```/.test(text)) isFenced = !isFenced;
      const prose = isFenced ? '' : text.replace(CODE, '');
      return PLAIN_WORDS.flatMap(([pattern, plain]) => {
        const word = pattern.exec(prose)?.[0];
        return word === undefined ? [] : [{
          path: file.path,
          line: index + 1,
          message: `instead of "${word}", write: ${plain}`,
        }];
      });
    });
  });
}
