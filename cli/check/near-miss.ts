// A near-miss says on which check it fails first and in which words, and so it
// has to be. The line that its verdict marks has to stand in a function that it
// has changed, or to be called from there or to call it.

import { firstFailed } from '@clusterwright/grader';
import type { Lens, Verdict } from '@clusterwright/grader';
import type { NearMiss } from '../course/near-misses.ts';
import { changedParts } from './changed-functions.ts';
import type { CodeUnit } from './changed-functions.ts';
import { broken, holds } from './proof.ts';
import type { Proof } from './proof.ts';

const PATTERNS: Readonly<Record<string, string>> = {
  t: '\\d+(?:\\.\\d+)?s',
  name: '[a-z0-9]+(?:[-./][a-z0-9]+)*',
};

/** {t} stands for a time, {name} for an object's name; all else is exact. */
export function isWordedAs(message: string, template: string): boolean {
  const parts = template.split(/\{(t|name)\}/);
  const source = parts.map((part, i) => (i % 2 === 1 ? PATTERNS[part]!
    : part.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))).join('');
  return new RegExp(`^${source}$`).test(message);
}

/** It is a change of `solution`. */
export function nearMissProof(
  miss: NearMiss, solution: string, verdict: Verdict,
): Proof {
  const { name, check, message } = miss;
  const title = `near-miss ${name}`;
  const { error } = verdict;
  if (error !== undefined) {
    return broken(title, `${error.kind}: ${error.message} ${
      error.where ?? ''}`.trim(),
    'A near-miss has to run: correct it until only its check fails.');
  }
  const first = firstFailed(verdict);
  if (first === undefined) {
    const gate = verdict.gates.find(({ status }) => status === 'fail');
    return broken(title, gate === undefined
      ? 'it passes' : `the gate ${gate.id} stops it: ${gate.message}`,
    `Add to a scenario what makes it fail on ${check}.`);
  }
  if (first.id !== check) {
    return broken(title, `fails first on ${first.id}: ${first.message}`,
      `Let it break nothing before ${check}, or declare ${first.id}.`);
  }
  if (!isWordedAs(first.message, message)) {
    return broken(title, `is told: ${first.message}`,
      'Write these words as its message, with {t} for times, or change the '
      + 'check\'s.');
  }
  const { lens } = first;
  const words = `fails first on ${first.id}, in its words`;
  if (lens === undefined) return holds(title, words);
  const isMarked = marksChange(lens, changedParts(solution, miss.text));
  if (isMarked === (miss.elsewhere === undefined)) {
    return holds(title, `${words}, and marks line ${lens.line}`);
  }
  return isMarked
    ? broken(title, `marks line ${lens.line}, in a function that it changes`,
      'Take its "elsewhere" away.')
    : broken(title, `marks line ${lens.line}, in a function that it does not `
      + `change: ${lens.code}`, 'Let the failure of the check name the wrong '
      + 'step among its entries, or say why below it: "elsewhere WHY".');
}

function marksChange(
  { line, other }: Lens, changed: readonly CodeUnit[],
): boolean {
  return [line, ...other === undefined ? [] : [other.line]].some((each) =>
    changed.some(({ from, to }) => from <= each && each <= to));
}
