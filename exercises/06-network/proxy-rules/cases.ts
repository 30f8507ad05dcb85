// Holds what a learner's compile answered without a cluster against each door,
// and gives each wrong answer to the check that it breaks.

import { cases, deepFreeze } from '#kit';
import type { CaseFault } from '#kit';
import type { Learner } from './contract.ts';
import { tableOf, textOf } from './driver.ts';
import type { Fate } from './driver.ts';
import { questions } from './inputs.ts';
import type { Question } from './inputs.ts';
import { wordsOf } from './inputs/objects.ts';
import { doorsOf, faultAt, LOOKS, oddFault } from './model.ts';
import type { Door, Fault, RuleId } from './model.ts';

type Fates = Readonly<Record<string, Fate>>;

const LEFT_OVER = 'where that address comes from: no slice of this call has '
  + 'it, but your compile may have kept it from an earlier one';

/** Outputs are cut to this length, which is ample for any correct one. */
export const OUTPUT_LIMIT = 1_000;

export const suite = cases<Learner, Question, CaseFault<RuleId>>({
  inputs: questions,
  run: (learner, input) => textOf(tableOf(learner, deepFreeze(input))),
  outputLimit: OUTPUT_LIMIT,
  missingOutput: 'gives no answer',
  check(input, output, { broken, proven }) {
    const ports = doorsOf(input);
    const faults = faultsIn(output, ports);
    if (faults.length === 0 && ports.length > 0) proven.add(input.about);
    const failed = new Set(broken);
    return faults.flatMap((fault) => {
      const rule = blamed(fault, input, failed);
      if (failed.has(rule)) return [];
      failed.add(rule);
      const look = isLeftOver(fault, input) ? LEFT_OVER
        : rule === input.about ? input.look : undefined;
      return {
        rule, expected: `${fault.expected} (${wordsOf(input)})`,
        happened: fault.happened, look: look ?? LOOKS[rule],
        // An exception names its own line, so no other line is marked.
        ...output.startsWith('throws ') && { asked: undefined as never },
      };
    });
  },
  review(failed, { outputs, proven }) {
    // Code that rejects everything is right by accident when there are no
    // endpoints, so it must forward correctly at least once to prove anything.
    if (!hasForwarded(outputs)) proven.clear();
    return failed;
  },
});

function hasForwarded(outputs: readonly string[]): boolean {
  return [...questions()].some((input, i) => {
    const ports = doorsOf(input);
    return ports.some(({ wanted }) => typeof wanted !== 'string')
      && faultsIn(outputs[i] ?? '', ports).length === 0;
  });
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
  failed: ReadonlySet<RuleId>,
): RuleId {
  if (isSure) return suspects[0];
  return suspects.find((rule) => failed.has(rule)) ?? about;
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
