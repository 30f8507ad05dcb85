// Errors of the language that a learner's code runs into. A controller's
// worker goes on after any error, as it should after one of the API; but code
// that reads a field of undefined has not passed, whatever came of the rest.

import type { Trouble } from './finding.ts';
import { MISTAKE_WORDS } from '../sandbox/mistake-words.ts';
import type { Thrown } from '../verdict/verdict.ts';

/** 'TypeError (keep-one.ts:2)': all that is the same on every host. */
const MISTAKE = new RegExp(
  `\\b(${Object.keys(MISTAKE_WORDS).join('|')}) \\(([\\w-]+\\.ts):(\\d+)\\)$`);
const SURVIVED = ' requeued after error: ';

/** What a worker met and went on after. An Error that the code throws itself
 *  is a way to ask for another call, and no mistake. */
export function mistakesIn(says: readonly Trouble[]): Trouble[] {
  return says.filter(({ text }) =>
    text.includes(SURVIVED) && MISTAKE.test(text));
}

const HAS_LINE = /\([\w-]+\.ts:\d+\)$/;

/** What the learner's code threw most often, that of its own errors first: they
 *  say on which line. A worker only calls it again. */
export function thrownIn(says: readonly Trouble[]): Thrown | undefined {
  const counts = new Map<string, Thrown>();
  for (const { at, text } of says) {
    const [, message] = text.split(SURVIVED);
    if (message === undefined) continue;
    const before = counts.get(message) ?? { at: at / 1000, message, times: 0 };
    counts.set(message, { ...before, times: before.times + 1 });
  }
  return [...counts.values()].toSorted((a, b) =>
    Number(hasLine(b)) - Number(hasLine(a)) || b.times - a.times)[0];
}

export function hasLine({ message }: Thrown): boolean {
  return HAS_LINE.test(message);
}

/** A statement that begins with a request, and so waits for nothing. */
const UNAWAITED = /^\s*(?:[\w$.#]+\.)?client\.(?!events)\w+\.\w+\(/;
/** How the kernel words a refusal that the component did not wait for. */
const UNSEEN = 'nobody looked at a failed call';

/** With what the error means and the line that it is about; `code` is the
 *  learner's file. */
export function explained(message: string, code = ''): string {
  const lines = code.split(/\r?\n/);
  if (message.includes(UNSEEN)) {
    const line = lines.findIndex((text, i) =>
      UNAWAITED.test(text) && /[;{}]$|^$|^\s*\/\//.test(lines[i - 1] ?? ''));
    return `${message}: await each call, so that you hear of its end${
      line < 0 ? '' : `; line ${line + 1} does not: ${lines[line]!.trim()}`}`;
  }
  const found = MISTAKE.exec(message);
  if (found === null) return message;
  const [, name = '', , line = ''] = found;
  const written = lines[Number(line) - 1]?.trim() ?? '';
  return `${message}: ${MISTAKE_WORDS[name]}${written && `: ${written}`}`;
}
