// Recognizes the column headings of a class list, in the wording that course
// systems, forms and teachers use.

export type Column =
  | 'name' | 'first' | 'middle' | 'last' | 'username'
  /** A column with a student ID or an email address. It is used for a learner
   *  whose name is missing. */
  | 'id'
  /** Any other column. It identifies a learner only as a last resort. */
  | 'other';

/** The heading patterns for each kind of column. They match the heading's words
 *  joined together, without filler words such as "your". */
const COLUMNS: readonly (readonly [Column, RegExp])[] = [
  ['name', oneOf('(full|display|real|vollstandiger)?names?', 'naam', 'nome',
    'nom(complet)?', 'nombre(completo|yapellidos?)?', 'nomprenom', 'prenomnom',
    '(first|given)(name)?(last|family|sur)name', 'lastnamefirstname',
    'lastfirst', 'namesurname', 'namevorname', 'vor(name)?nachname', '姓名',
    '氏名')],
  ['first', oneOf('(first|given|fore)(names?)?', 'vornamen?', 'prenom',
    'voornaam')],
  ['middle', oneOf('middle(names?|initial)?', 'tussenvoegsel')],
  ['last', oneOf('(last|family)(name)?', 'surname', '(nach|familien|zu)name',
    'nomdefamille', 'apellidos?', 'cognome', 'sobrenome', 'achternaam')],
  ['username', oneOf('(git(hub|lab))?(user(name)?|login|handle|account)',
    'git(hub|lab)name', 'benutzername')],
  ['id', oneOf('(user|login|sisuser|net)?id(number)?', 'number', 'no', 'nr',
    '(roster)?identifier', 'matrikel(nummer|nr)', 'e?mail(add?resse?)?')],
  ['other', oneOf('(group|team|section|class|course|lab)(name|number|id)?',
    'cohort', 'gruppe', 'kurs', 'groupe', 'grupo', 'timestamp', 'zeitstempel',
    '(start|completion)?time', 'date', 'status', 'comments?', 'notes?')],
];

/** Matches words for "learner". A heading with only such a word is a name
 *  column. */
const LEARNER = oneOf('students?', 'learners?', 'participants?', 'pupils?',
  'teilnehmer(in)?', 'studierender?', 'etudiante?', 'alumno', 'estudiante');
const FILLER = oneOf('what', 'is', 'please', 'enter', 'your', 'the', 'of', 's',
  'and', 'und', 'et');

/** Words that suggest the repository column, from weaker to stronger hints. */
const ADDRESS_WORDS = [
  oneOf('git(hub|lab)?', 'url', 'link', 'add?resse?', 'path'),
  oneOf('repo(s|sitory|sitories|sitorio|url)?', 'clone', 'depot'),
];
const NOT_THE_WORK = oneOf('profile', 'website', 'homepage', 'linkedin',
  'starter', 'template');

export function columnOf(heading: string): Column | undefined {
  // Ignore a hint in parentheses, as in "Name (as on your card)".
  const words = wordsOf(heading.replace(/\(.*\)/, ''))
    .filter((word) => !FILLER.test(word));
  const rest = words.filter((word) => !LEARNER.test(word)).join('');
  if (rest === '') return words.length > 0 ? 'name' : undefined;
  return COLUMNS.find(([, pattern]) => pattern.test(rest))?.[0];
}

/** Scores how likely a heading is to be the repository column: 0 for no hint,
 *  higher for stronger hints, and -1 for other kinds of links. */
export function addressRank(heading: string): number {
  const words = wordsOf(heading);
  const has = (pattern: RegExp): boolean =>
    words.some((word) => pattern.test(word));
  return has(NOT_THE_WORK) ? -1 : ADDRESS_WORDS.findLastIndex(has) + 1;
}

function wordsOf(heading: string): string[] {
  return heading.normalize('NFD').replace(/\p{M}/gu, '')
    .replace(/(?<=[Ss]tudent|[Rr]epository)(?=[A-Z])/g, ' ')
    .toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

function oneOf(...patterns: string[]): RegExp {
  return new RegExp(`^(?:${patterns.join('|')})$`);
}
