// Recognizes a file name that was altered on its way to the teacher. Browsers,
// file managers and LMSs number duplicates, and editors and email clients add
// extensions:
//   keep-one (1).ts, keep-one(1).ts, keep-one-2.ts, keep-one 2.ts,
//   keep-one - Copy.ts, keep-one copy 2.ts, Copy of keep-one.ts,
//   keep-one.ts.txt, keep-one.ts.1, keep-one.txt, Keep_One.ts,
//   keep-one.ts.bak, keep-one.ts~

export interface CopyName {
  /** Orders the copies of one file: higher means newer. The original name is 0,
   *  and a manual copy is negative, because it is usually a backup of older
   *  content. */
  readonly order: number;
  /** Whether the name contains the .ts extension anywhere. */
  readonly isProgram: boolean;
}

/** The word "copy" as file managers write it in various languages. */
const COPY = [
  'copy', 'kopie', 'copie', 'copia', 'cópia', 'kopia', 'kopi', 'kopio',
  'kopya', 'másolat', 'αντίγραφο', 'копия', 'копія', '副本', '拷贝', 'のコピー',
  'コピー', '복사본',
].join('|');
const COPY_OF = new RegExp('^(copy-of|kopie-von|kopie-van|copie-de|copia-de|'
  + 'copia-di|cópia-de|kopia|kopi-af|kopi-av|копия)-');
/** Words that people add to the name of a newer version. */
const NEWER = 'final|new|neu|fixed|corrected|latest|version|v';
/** Matches the text that a copy's file name may have in addition to the
 *  original name, such as '(1)', 'copy' or 'final'. */
const ADDED = new RegExp('^(?:[-()\\d]|(?<=\\d)(?:st|nd|rd|th)|another|'
  + `${COPY}|${NEWER})*$`);
/** Matches the suffixes of backup files. */
const ASIDE = /\.(?:bak|old|orig)$|~$/;
const ENDING = /\.(ts|txt|\d+)(?![a-z\d])/g;

/** Describes how the file name `name` was derived from `wanted`. Returns
 *  undefined if it was not. */
export function copyName(name: string, wanted: string): CopyName | undefined {
  // Hyphens are optional, so that keepOne.ts matches too.
  const stem = plain(wanted).replace(/\.ts$/, '').replaceAll('-', '-?');
  const whole = plain(name);
  const bare = whole.replace(COPY_OF, '');
  const [begin] = new RegExp(`^${stem}`).exec(bare) ?? [];
  if (begin === undefined) return undefined;
  const rest = bare.slice(begin.length);
  const tail = rest.replace(ASIDE, '');
  if (!ADDED.test(tail.replace(ENDING, ''))) return undefined;
  const isByHand = whole !== bare || tail !== rest
    || new RegExp(COPY).test(tail);
  const count = Number(/\d+/.exec(tail)?.[0] ?? 0);
  return {
    order: isByHand ? -1 / (1 + count)
      : count + (new RegExp(NEWER).test(tail) ? 0.5 : 0),
    isProgram: [...tail.matchAll(ENDING)].some(([, end]) => end === 'ts'),
  };
}

/** Lowercases a name and turns every run of word separators into a hyphen. */
function plain(name: string): string {
  return name.normalize('NFC').toLowerCase()
    .replace(/(?:[\s_+–—-]|%20)+/g, '-');
}
