// The output formats for grading results, keyed by their `--reporter` name.

import { classroom50List, classroom50Tests } from './classroom50.ts';
import { csv } from './csv.ts';
import { ctrf } from './ctrf.ts';
import { exercism } from './exercism.ts';
import { githubClassroom } from './github-classroom.ts';
import { gradescope } from './gradescope.ts';
import type { Graded } from './graded.ts';
import { gradesJson } from './json.ts';
import { junit } from './junit.ts';
import { markdown } from './markdown.ts';
import { prairielearn } from './prairielearn.ts';
import { tap } from './tap.ts';

export interface Format {
  /** The file's name in the results folder. */
  readonly file: string;
  readonly write: (all: readonly Graded[]) => string;
  /** Set if the format can hold only one submission, or one exercise of a
   *  submission. The platform that reads such a file treats a missing file as a
   *  grader failure, so no file is written when the grader fails. */
  readonly of?: 'submission' | 'exercise';
}

export const FORMATS = {
  'json': { file: 'grades.json', write: gradesJson },
  'junit': { file: 'junit.xml', write: junit },
  'csv': { file: 'grades.csv', write: csv },
  'markdown': { file: 'report.md', write: markdown },
  'tap': { file: 'results.tap', write: tap },
  'ctrf': { file: 'ctrf.json', write: ctrf },
  'gradescope': {
    file: 'gradescope.json', write: gradescope, of: 'submission',
  },
  'classroom50-tests': { file: 'tests.json', write: classroom50Tests },
  'classroom50-list': { file: 'test-list.json', write: classroom50List },
  'github-classroom': {
    file: 'github-classroom.txt', write: githubClassroom, of: 'submission',
  },
  'exercism': { file: 'exercism.json', write: exercism, of: 'exercise' },
  'prairielearn': {
    file: 'prairielearn.json', write: prairielearn, of: 'submission',
  },
} as const satisfies Readonly<Record<string, Format>>;
