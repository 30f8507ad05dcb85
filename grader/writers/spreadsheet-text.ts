// Recognizes text that a spreadsheet may turn into a number, a date or another
// value when it opens a CSV file. Quoting the cell does not prevent that. The
// rules vary by program and locale, so doubtful cases count as converted.

/** Matches integers that a spreadsheet shows unchanged. Longer ones are shown
 *  in scientific notation. */
const SHORT_INTEGER = /^(?:0|[1-9]\d{0,10})$/;
const BOOLEAN = /^(?:true|false|wahr|falsch|vrai|faux|verdadero|falso)$/i;
/** Matches error values such as #N/A, and the apostrophe that marks text. */
const SPECIAL = /^['#]/;

const MONTHS = [
  'january february march april may june july august september october',
  'november december januar februar märz mrz mai juni juli oktober dezember',
  'janvier février mars avril juin juillet août septembre octobre novembre',
  'décembre enero febrero marzo abril mayo junio julio agosto septiembre',
  'octubre noviembre diciembre',
].join(' ').split(' ');
/** Matches the letters in exponents, times and dates: 1e5, 9 PM, 3月1日. */
const MARKER = /^(?:e|t|z|[ap]m?|[年月日년월일])$/;

export function mayBeConverted(text: string): boolean {
  if (BOOLEAN.test(text) || SPECIAL.test(text)) return true;
  if (!/\p{Nd}/u.test(text) || SHORT_INTEGER.test(text)) return false;
  // Digits with an underscore are an identifier: ada_12345.
  if (text.includes('_')) return false;
  const words = text.toLowerCase().match(/\p{L}+/gu) ?? [];
  const startsWithWord = /^\p{L}/u.test(text);
  return words.every((word, i) => isMonth(word)
    || (MARKER.test(word) && !(i === 0 && startsWithWord)));
}

function isMonth(word: string): boolean {
  return word.length >= 3 && MONTHS.some((month) => month.startsWith(word));
}
