// What a class's own key hides: the seeds derived from it stay a secret, and
// with them everything by which a run on one could be told.

import type { ExerciseSpec } from '../exercise/exercise.ts';
import { keyId, PUBLIC_KEY, writtenSeeds } from '../exercise/seeds.ts';
import { firstFailed } from '../verdict/verdict.ts';
import type { CheckResult, Verdict } from '../verdict/verdict.ts';

/** With the public key nothing is hidden, and nothing can be. */
export function redact(verdict: Verdict, spec: ExerciseSpec): Verdict {
  if (verdict.keyId === keyId(PUBLIC_KEY)) return verdict;
  const written = new Set(spec.scenarios.flatMap(({ seeds }) =>
    writtenSeeds(seeds).map(String)));
  const checks = verdict.checks.map((check) => redactCheck(check, written));
  // The log is of the run that ended early, which may be a hidden one; else
  // of the one in which the first check failed, or of a scenario's first.
  const failed = firstFailed(verdict);
  const seeds = failed === undefined
    ? spec.scenarios.map((scenario) => scenario.seeds[0])
    : [failed.replay?.seed];
  const isOpen = verdict.error === undefined
    && seeds.every((seed) => written.has(String(seed)));
  return isOpen ? { ...verdict, checks }
    : withoutLogs({ ...verdict, checks });
}

/** A component can log, and throw, all that happens in a scenario. */
export function withoutLogs(verdict: Verdict): Verdict {
  const rest = { ...verdict, logs: { lines: [] } };
  Reflect.deleteProperty(rest, 'thrown');
  return rest;
}

function redactCheck(
  check: CheckResult,
  written: ReadonlySet<string>,
): CheckResult {
  const { replay } = check;
  if (replay === undefined || written.has(replay.seed)) return check;
  const { id, sentence, points, pointsMax, status, tried } = check;
  return {
    id, sentence, points, pointsMax, status, tried,
    message: 'does not hold on a hidden seed of the scenario '
      + `"${replay.scenario}"`,
  };
}
