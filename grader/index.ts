// The grader's door: checks, exercises, judging, scenarios, recordings.

export { specFrom } from './judge/assemble.ts';
export { fail, pass, seconds } from './kit/check.ts';
export type { Check, Failure, Outcome, Run, Story } from './kit/check.ts';
export { checkSpecs, hintsOf } from './checks/check-specs.ts';
export { dueBy, postponed } from './kit/due.ts';
export type { Postponed } from './kit/due.ts';
export { exerciseSchema, isOn, readExerciseSpec } from './exercise/exercise.ts';
export type { CheckSpec, Exercise, ExerciseSpec, ScenarioSpec, World }
  from './exercise/exercise.ts';
export { grownFile } from './exercise/grown-file.ts';
export type { GrownFile } from './exercise/grown-file.ts';
export { Abandoned, judge, rejected } from './judge/judge.ts';
export type { JudgeOptions, Submission } from './judge/judge.ts';
export { comparedIn, outcomeOn, playedIn } from './checks/outcome-check.ts';
export { answersIn, isAsked, THREW } from './kit/case-transport.ts';
export { FOLLOWS_RECORDING, recordingCheck } from './checks/recording-check.ts';
export { whenText } from './verdict/timeline-labels.ts';
export { messageOf, pairedAround } from './judge/results.ts';
export { runOf } from './kit/run.ts';
export {
  LOAD_DEADLINE_MS, SubmissionError, TURN_DEADLINE_MS,
} from './sandbox/sandbox.ts';
export type { ModuleText, Program, Sandbox, SandboxMaker }
  from './sandbox/sandbox.ts';
export { derivedSeed, keyId, PUBLIC_KEY, seedsOf } from './exercise/seeds.ts';
export { appliedIn } from './exercise/scenario-steps.ts';
export { playTrial } from './judge/trial.ts';
export type { Player, Trial, TrialSpec } from './judge/trial.ts';
export {
  awaitedCheck, firstFailed, firstLogs, firstTrouble, VERDICT_VERSION,
} from './verdict/verdict.ts';
export type {
  BudgetUse, CheckResult, CheckStatus, ErrorKind, GateResult, Lens, OtherLine,
  PairedStep, Progress, Replay, Status, Step, Thrown, Verdict,
} from './verdict/verdict.ts';
export { ERROR_WORDS, GATE_WORDS, thrownText } from './verdict/messages.ts';
export {
  clean, cleanLine, harmless, jsonText, safeNames, unsteering,
} from './writers/clean.ts';
export type { Graded } from './writers/graded.ts';
export { gradesJson, gradesOf } from './writers/json.ts';
export type { Grades } from './writers/json.ts';
export { junit } from './writers/junit.ts';
export { firstReason, listRows } from './writers/list.ts';
export type { ListRow } from './writers/list.ts';
export { redact } from './writers/redact.ts';
export { outageSteps as away, scenarioOf as worldOf }
  from './kit/generated-scenarios.ts';
export type { TimedStep as Happening, UserActions as People }
  from './kit/generated-scenarios.ts';
export { parseYaml } from './base/yaml.ts';
export { censusOf, toldOf } from './scenario/cluster-summary.ts';
export type { Census, CountedPod } from './scenario/cluster-summary.ts';
export { FIXTURES } from './scenario/fixtures.ts';
export { parseDuration } from './scenario/duration.ts';
export { readScenario, readStep, ScenarioError } from './scenario/read.ts';
export type { Directive } from './scenario/read.ts';
export { Session } from './scenario/session.ts';
export type { SessionHost, Shown } from './scenario/session.ts';
export * from './parity/recording/index.ts';
