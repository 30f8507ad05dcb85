// Lets a teacher limit what a failed check reveals: everything, only the first
// wrong step, or only that it failed. Points and the learner's own errors are
// always shown.

import type { CheckResult, Verdict } from '../verdict/verdict.ts';
import { withoutLogs } from './redact.ts';

export const REVEALS = ['all', 'step', 'name'] as const;
export type Reveal = typeof REVEALS[number];

export function revealed(verdict: Verdict, reveal: Reveal): Verdict {
  if (reveal === 'all') return verdict;
  const checks = verdict.checks.map((check) => (
    check.status === 'fail' || check.status === 'error'
      ? lessOf(check, reveal) : check));
  return withoutLogs({ ...verdict, checks });
}

function lessOf(check: CheckResult, reveal: 'step' | 'name'): CheckResult {
  const {
    id, sentence, points, pointsMax, status, tried, happened, at,
    firstWrongStep,
  } = check;
  const bare = { id, sentence, points, pointsMax, status, tried };
  if (reveal === 'name' || happened === undefined) {
    return { ...bare, message: 'does not hold' };
  }
  return {
    ...bare, message: happened, happened,
    ...at === undefined ? {} : { at },
    ...firstWrongStep === undefined ? {} : { firstWrongStep },
  };
}
