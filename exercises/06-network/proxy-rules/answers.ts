// Holds what a learner's compile answered without a cluster against each door,
// and gives each wrong answer to the check that it breaks.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { doorsOf } from './doors.ts';
import type { Door } from './doors.ts';
import { faultAt, LOOKS, oddFault } from './faults.ts';
import type { Fault, RuleId } from './faults.ts';
import { wordsOf } from './objects.ts';
import { questions } from './questions.ts';
import type { Question } from './questions.ts';
import type { Fate } from './table.ts';

export interface Judged {
  /** Failures by check, each the first that breaks it. */
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Checks that something has shown to hold. */
  readonly proven: ReadonlySet<RuleId>;
}

type Fates = Readonly<Record<string, Fate>>;

const LEFT_OVER = 'where that address comes from: no slice of this call has '
  + 'it, but your compile may have kept it from an earlier one';

let asked: readonly (readonly [Question, readonly Door[]])[] | undefined;

export function judgeAnswers(run: Run): Judged {
  asked ??= [...questions()].map((each) => [each, doorsOf(each)]);
  const { at, texts } = answersIn(run);
  const failures = new Map<RuleId, Failure>();
  const proven = new Set<RuleId>();
  let hasSent = false;
  for (const [index, [question, doors]] of asked.entries()) {
    const text = texts[index] ?? 'gives no answer';
    const faults = faultsIn(text, doors);
    if (faults.length === 0 && doors.length > 0) {
      proven.add(question.about);
      hasSent ||= doors.some(({ wanted }) => typeof wanted !== 'string');
    }
    for (const fault of faults) {
      const rule = blamed(fault, question, failures);
      if (failures.has(rule)) continue;
      const look = isLeftOver(fault, question) ? LEFT_OVER
        : rule === question.about ? question.look : undefined;
      failures.set(rule, {
        expected: `${fault.expected} (${wordsOf(question)})`,
        happened: fault.happened, look: look ?? LOOKS[rule],
        at, entries: [],
        // Errors name their own line, and no other is to be marked.
        ...!text.startsWith('throws ') && { asked: index },
      });
    }
  }
  // Rules that refuse everybody are right by chance where nobody is there.
  return { failures, proven: hasSent ? proven : new Set() };
}

/** Tells whether connections go to an address that no slice of the question
 *  has, so that nothing else in the message would explain it. */
function isLeftOver({ stranger }: Fault, { slices }: Question): boolean {
  return stranger !== undefined && !slices.some(({ endpoints }) =>
    endpoints?.some(({ addresses }) => addresses.includes(stranger)));
}

/** Takes a fault for a consequence if a smaller question has shown a mistake
 *  that explains it. Else it is about what the question adds. */
function blamed(
  { suspects, isSure }: Fault, { about }: Question,
  failures: Judged['failures'],
): RuleId {
  if (isSure) return suspects[0];
  return suspects.find((rule) => failures.has(rule)) ?? about;
}

export function faultsIn(text: string, doors: readonly Door[]): Fault[] {
  if (/^(gives|throws) /.test(text)) return [oddFault(text)];
  const fates = fatesIn(text);
  if (fates === undefined) {
    return [oddFault('gives far more targets than these slices call for')];
  }
  return doors.flatMap((door) => faultAt(door, fates[door.address]) ?? []);
}

/** Reads an answer, which comes out of the learner's realm and may be any text.
 *  One that was too long has lost its end. */
function fatesIn(text: string): Fates | undefined {
  try {
    const fates = JSON.parse(text) as unknown;
    return isRecordOf(fates, isFate) ? fates as Fates : undefined;
  } catch {
    return undefined;
  }
}

function isFate(fate: unknown): boolean {
  return fate === 'reject' || fate === 'drop'
    || isRecordOf(fate, Number.isFinite);
}

function isRecordOf(value: unknown, fits: (each: unknown) => boolean): boolean {
  return typeof value === 'object' && value !== null
    && Object.values(value).every(fits);
}
