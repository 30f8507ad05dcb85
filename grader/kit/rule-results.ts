// Builds checks for exercises that evaluate all of their rules in one pass
// over a run.

import { fail, pass } from './check.ts';
import type { Check, Failure, Outcome, Run } from './check.ts';
import { perRun } from './journal-queries.ts';

/** The results of one run for each rule. A rule's name is its check's ID. */
export interface RuleResults<Rule extends string = string> {
  /** The failure to report for each broken rule. */
  readonly failures: ReadonlyMap<Rule, Failure>;
  /** The rules that the learner's code satisfied in a situation where it had to
   *  act. Avoiding failures is not enough, because code that does nothing
   *  breaks few rules. */
  readonly proven: ReadonlySet<Rule>;
}

export function outcomeOf<Rule extends string>(
  { failures, proven }: RuleResults<Rule>, rule: Rule,
): Outcome {
  const failure = failures.get(rule);
  return failure === undefined ? pass(proven.has(rule)) : fail(failure);
}

/** Returns one check per rule, in the order of `sentences`, which gives each
 *  check's title. `evaluate` is called once per run. */
export function ruleChecks<Rule extends string>(
  sentences: Readonly<Record<NoInfer<Rule>, string>>,
  evaluate: (run: Run) => RuleResults<Rule>,
): Check[] {
  const resultsOf = perRun(evaluate);
  return (Object.keys(sentences) as Rule[]).map((id) => ({
    id, sentence: sentences[id], run: (run) => outcomeOf(resultsOf(run), id),
  }));
}
