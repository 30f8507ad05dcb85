// The messages for a verdict's errors and gates (the requirements common to all
// exercises), shared by the site and the CLI.

import { seconds } from '../kit/check.ts';
import type { ErrorKind, GateResult, Thrown } from './verdict.ts';

export const ERROR_WORDS: Readonly<Record<ErrorKind, string>> = {
  compile: 'it does not compile',
  load: 'it does not load',
  budget: 'a budget is used up',
  deadline: 'a turn did not come back',
  crash: 'your component ended',
  grader: 'the grader could not judge',
};

/** The requirements that every submission must meet, called gates, by ID. */
export const GATE_WORDS: Readonly<Record<GateResult['id'], string>> = {
  'loads': 'it has to load',
  'uses-only-context': 'it may use only what it is given',
  'stays-in-budget': 'it has to stay within its budget',
  'no-unhandled-error': 'no error may go unseen',
  'earlier-stages-hold': 'the earlier stages have to hold',
  'same-seed-same-digest': 'the same seed has to give the same run',
};

/** Describes an error that the learner's code threw and that caused a retry,
 *  such as 'oops (keep-one.ts:5), 3 times from 1.004s on; each time …'. */
export function thrownText({ at, message, times }: Thrown): string {
  return times === 1
    ? `${message}, at ${seconds(at)}; after that it was called again`
    : `${message}, ${times} times from ${seconds(at)} on; each time it was `
      + 'called again';
}
