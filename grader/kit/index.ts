// The helpers for writing exercises, which exercises import as `#kit`. See
// docs/writing-exercises.md.
//
// A sandbox includes only the modules that define the names that a harness
// imports (see sandbox/kit-imports.ts). For that to work, every export is
// listed by name here, except for the engine's hooks for learner code.

export * from '../../engine/seams.ts';
export { FOLLOWS_RECORDING, fail, pass, seconds } from './check.ts';
export type { Check, Failure, Outcome, Run } from './check.ts';
export type { EntryOf, JournalEntry } from '@clusterwright/engine';
export { cases } from './cases.ts';
export type { CaseContext, CaseFault, CaseSuite, FailedCase } from './cases.ts';
export {
  catchAsOutput, combinations, deepFreeze, describeMissing, describeThrown,
  THREW, withinCase,
} from './case-transport.ts';
export { deadlineFor, dueBy, postponed } from './due.ts';
export type { Postponed } from './due.ts';
export type { World as GeneratedScenario } from '../exercise/exercise.ts';
export { outageSteps, scenarioOf } from './generated-scenarios.ts';
export type { TimedStep, UserActions } from './generated-scenarios.ts';
export { perRun, requestsIn, storedIn, writesIn } from './journal-queries.ts';
export type { RequestEntry, StoredEntry } from './journal-queries.ts';
export { runInLockstep } from './lockstep.ts';
export type { TimedCase } from './lockstep.ts';
export { outcomeOf, ruleChecks } from './rule-results.ts';
export type { RuleResults } from './rule-results.ts';
