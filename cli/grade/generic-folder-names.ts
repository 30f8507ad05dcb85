// Recognizes folder and file names that describe the work or a group of
// learners rather than a person, such as 'Lab 3 final' or 'late'.

import { copyName } from './renamed-copies.ts';
import type { SearchScope } from './code-result.ts';

/** Generic words that learners use in folder and file names. */
const WORK_WORDS = wordsOf('answer answers archive assignment attempt '
  + 'backup build code copy correct corrected correction current done '
  + 'draft ex exercise exercises final first fixed hand handin homework hw '
  + 'in lab labs last latest lib main my new old older original out part '
  + 'previous project re research second solution solutions source src '
  + 'start starter submission submissions submit task temp test tests '
  + 'third tmp try ts typescript untitled upload v version week work '
  + 'working wrong alt neu aufgabe abgabe lösung übung entwurf kopie woche');
/** Words that teachers use to name a group of learners. */
const GROUPS = wordsOf('by canvas class course download downloads email '
  + 'emails from group groups inbox late mail mails moodle section '
  + 'submissions team teams tutorial gruppe gruppen kurs klasse verspätet '
  + 'nachzügler');

function wordsOf(text: string): ReadonlySet<string> {
  return new Set(text.split(' '));
}

/** Whether a name describes a group, such as 'late' or 'Group A'. */
export function isOfClass(name: string): boolean {
  return isOf(GROUPS, name);
}

function isOf(words: ReadonlySet<string>, name: string): boolean {
  return name.toLowerCase().split(/[^\p{L}]+/u)
    .every((word) => word.length < 2 || words.has(word));
}

export function isOfWork(name: string, { places }: SearchScope): boolean {
  return isOf(WORK_WORDS, name) || places.some(({ slug, spec }) =>
    [slug, spec.file].some((wanted) => copyName(name, wanted) !== undefined));
}
