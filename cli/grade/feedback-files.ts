// Writes the feedback that a teacher hands back: one `learners/NAME.txt` per
// learner, covering all of their exercises. If the class has a secret key,
// the details of failures on hidden seeds are left out.

import { createHash } from 'node:crypto';
import { firstFailed, harmless, redact } from '@clusterwright/grader';
import type { Graded, Verdict } from '@clusterwright/grader';
import { grouped, totalOf } from '../../grader/writers/index.ts';
import { places } from '../course/course.ts';
import type { Place } from '../course/course.ts';
import { labelled, verdictLines } from '../terminal/verdict-text.ts';
import { hanging } from '../terminal/wrap.ts';
import { FeedbackFolder } from './feedback-folder.ts';

const PLAIN = { width: 100, ink: (_: unknown, text: string) => text };

/** Writes one feedback file per learner under `out`. `isWhole` means that `all`
 *  covers the whole class, so any other learner's file is obsolete. */
export function writeLearners(
  out: string, all: readonly Graded[], isWhole: boolean,
): void {
  const written = new FeedbackFolder(out);
  const bySlug = new Map(places().map((place) => [place.slug, place]));
  const nameOf = fileNames();
  const learners = grouped(all, ({ submission }) => submission);
  for (const [learner, own] of learners) {
    const { points, pointsMax } = totalOf(own.map(({ verdict }) => verdict));
    const texts = own.map((graded) => {
      const place = bySlug.get(graded.verdict.exercise)!;
      const verdict = redact(graded.verdict, place.spec);
      return `${gradedText({ ...graded, verdict }, place)}${
        otherFailures(verdict)}`;
    });
    const head = `${harmless(learner)}\n${points} of ${pointsMax} points\n`;
    written.write(`${nameOf(learner)}.txt`,
      [head, ...texts].join(`\n${'-'.repeat(PLAIN.width)}\n\n`));
  }
  written.close(isWhole);
}

/** Formats a verdict's failed checks after the first one, in the same format
 *  that the feedback file uses for the first. */
function otherFailures(verdict: Verdict): string {
  const first = firstFailed(verdict);
  const others = verdict.checks.filter((check) =>
    check.status === 'fail' && check !== first);
  return others.map((check) => {
    const { sentence, expected, happened, look, message } = check;
    const told = expected === undefined || happened === undefined
      ? [['because', message]]
      : [['expected', expected], ['happened', happened], ['look at', look]];
    return ['', ...hanging(' ✗ ', harmless(sentence), PLAIN.width),
      ...told.flatMap(([word, text]) => (text === undefined || text === ''
        ? [] : labelled(word!, text, PLAIN))), ''].join('\n');
  }).join('');
}

/** Formats a verdict as plain text, including the timeline of the failed
 *  run. */
export function gradedText(
  { verdict, problem, note }: Graded, place: Place,
): string {
  const lines = verdictLines(verdict, {
    number: place.number, title: place.spec.title,
    command: `npx clusterwright run ${place.slug}`,
    ...problem === undefined ? {} : { problem },
  }, PLAIN);
  const noted = note === undefined
    ? [] : hanging(' note       ', harmless(note), PLAIN.width);
  return `${[...lines, ...noted].join('\n')}\n`;
}

/** Matches characters that Windows, macOS or Linux forbids in a file name. */
const FORBIDDEN = /[\p{C}<>:"/\\|?*%]|^[. ]|[. ]$/gu;
const DEVICE = /^(con|prn|aux|nul|com\d|lpt\d)(?=\.|$)/i;
const LENGTH_MAX = 50;

/** Matches Moodle's name for a learner's folder. Moodle accepts a zip of
 *  feedback files whose names start with this prefix. */
const MOODLE = /^(.*)(_\d+_assignsubmission_[a-z]+)_?$/;

/** Returns a function that gives each learner a unique, readable file name.
 *  Forbidden characters are percent-encoded. A name that is too long, or that
 *  differs from another only in case, gets a hash suffix. */
function fileNames(): (learner: string) => string {
  const used = new Set<string>();
  return (learner) => {
    const [, person = learner, system] = MOODLE.exec(learner) ?? [];
    const end = system === undefined ? '' : `${system}_feedback`;
    const name = person.replace(FORBIDDEN, coded)
      .replace(DEVICE, '$1%');
    const isFree = [...name].length <= LENGTH_MAX
      && !used.has(`${name}${end}`.toLowerCase());
    const free = `${isFree ? name
      : `${[...name].slice(0, LENGTH_MAX).join('')} ${digestOf(learner)}`
    }${end}`;
    used.add(free.toLowerCase());
    return free;
  };
}

function coded(sign: string): string {
  const code = sign.codePointAt(0)!.toString(16).toUpperCase();
  return `%${code.padStart(2, '0')}`;
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
