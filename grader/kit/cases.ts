// The runner for test cases, which call a learner's functions directly. The
// exercise's harness runs the cases in the sandbox. The outputs leave the
// sandbox as strings, through the simulation's event log (see
// case-transport.ts). They are checked outside, where the learner's code cannot
// interfere.

import { nodes } from '../../engine/realm.ts';
import type {
  ComponentContext, Informer, Millis, Process, v1,
} from '../../engine/realm.ts';
import { answersIn, asksQuestions, isAsked, storeAnswers }
  from './case-transport.ts';
import type { Check, Failure, Run } from './check.ts';
import { perRun } from './journal-queries.ts';
import { outcomeOf } from './rule-results.ts';
import type { RuleResults } from './rule-results.ts';

/** What is wrong with one test case's output. A suite may add fields for its
 *  `review` function to use. Those fields are left out of the verdict. */
export interface CaseFault<Rule extends string = string>
  extends Omit<Failure, 'at' | 'asked'> {
  /** The ID of the check that this test case fails. */
  readonly rule: Rule;
  /** The index of the test case that is traced to find the line to blame.
   *  Defaults to this case. Set it to undefined to blame no line. */
  readonly asked?: number | undefined;
}

export interface FailedCase<Input, Fault> {
  readonly input: Input;
  readonly index: number;
  readonly fault: Fault;
}

export interface CaseContext<Rule extends string> {
  /** The position of this case, counted from 0. */
  readonly index: number;
  /** The outputs of all cases. */
  readonly outputs: readonly string[];
  /** The rules (check IDs) that earlier test cases have already failed. */
  readonly broken: ReadonlySet<Rule>;
  /** Add a rule (a check ID) to this set if the test case's output shows that
   *  the learner's code implements it. A check earns its points only if its
   *  rule is proven in some run. */
  readonly proven: Set<Rule>;
}

type Outputs = Iterable<unknown>;

interface RunEach<Learner, Input> {
  /** Calls the learner's code for one test case, inside the sandbox. The result
   *  is converted with `String`. */
  readonly run: (learner: Learner, input: Input) => unknown;
  /** Describes an input. If `run` throws, this is logged next to the error. */
  readonly describe?: (input: Input) => string;
}

interface RunAll<Learner> {
  /** Replaces `run` for cases that take virtual time or depend on each other.
   *  Returns one output per input. */
  readonly runAll: (
    learner: Learner, ctx: ComponentContext,
  ) => Process<Outputs> | Promise<Outputs>;
}

export type CaseSpec<Learner, Input, Fault extends CaseFault> =
  (RunEach<Learner, Input> | RunAll<Learner>) & {
    /** The suite's name, to tell apart the suites of an exercise's stages. The
     *  default is 'all'. */
    readonly name?: string;
    /** The name of the scenario that runs the cases. Set this only if the
     *  harness calls `start` itself instead of using `serve`. */
    readonly scenario?: string;
    /** The test cases' inputs, smallest first and in the same order on every
     *  call. */
    readonly inputs: () => Iterable<Input>;
    /** Outputs are cut to this many characters. The default is 100. */
    readonly outputLimit?: number;
    /** What `check` gets in place of an output that never arrived. The default
     *  is 'nothing'. */
    readonly missingOutput?: string;
    /** Checks the output of the learner's code for one test case. The output is
     *  untrusted and may be any string. */
    readonly check: (
      input: Input, output: string, context: CaseContext<Fault['rule']>,
    ) => Fault | readonly Fault[] | undefined;
    /** Runs after all test cases were checked. It may reorder the failures,
     *  drop those that only follow from another mistake, and change which rules
     *  count as proven. */
    readonly review?: (
      failed: readonly FailedCase<Input, Fault>[],
      context: Pick<CaseContext<Fault['rule']>, 'outputs' | 'proven'>,
    ) => readonly FailedCase<Input, Fault>[];
  };

export interface CaseSuite<Learner, Rule extends string> {
  /** Call this from the exercise's harness. Runs the cases when a scenario sets
   *  the annotation `clusterwright/questions=NAME` on a node. Pass the
   *  harness's node informer if it has one. */
  serve(
    learner: Learner, ctx: ComponentContext, informer?: Informer<v1.Node>,
  ): void;
  /** Call this from the exercise's harness. Runs the cases right away, in a
   *  process named `processName`. */
  start(learner: Learner, ctx: ComponentContext, processName?: string): void;
  /** Whether the test cases were executed in this simulation run. */
  ranIn(run: Run): boolean;
  /** Grades the test cases executed in `run`. Returns the first failure of each
   *  rule, and the rules that were proven. */
  results(run: Run): RuleResults<Rule>;
  /** Like `results`, but grades the given test case outputs, which were stored
   *  at the virtual time `at`. */
  grade(outputs: readonly string[], at?: Millis): RuleResults<Rule>;
  /** Wraps `check` so that it reports the test cases' result in the run that
   *  executed them. In every other run, it behaves as before. */
  extend(check: Check): Check;
}

export function cases<Learner, Input, Fault extends CaseFault = CaseFault>(
  spec: CaseSpec<Learner, Input, Fault>,
): CaseSuite<Learner, Fault['rule']> {
  const { name = 'all', scenario } = spec;
  const grade = graderOf(spec);
  const results = perRun((run) => {
    const { texts, at } = answersIn(run);
    return grade(texts, at);
  });
  const ranIn = (run: Run): boolean =>
    (scenario === undefined ? isAsked(run, name) : run.scenario === scenario);
  return {
    serve(learner, ctx, informer = ctx.informer(nodes)) {
      informer.onUpdate((before, node) => {
        if (asksQuestions(node, name) && !asksQuestions(before, name)) {
          start(spec, learner, ctx);
        }
      });
    },
    start: (...args) => start(spec, ...args),
    ranIn, results, grade,
    extend: (check) => ({
      ...check,
      run: (run) =>
        (ranIn(run) ? outcomeOf(results(run), check.id) : check.run(run)),
    }),
  };
}

function start<Learner, Input, Fault extends CaseFault>(
  spec: CaseSpec<Learner, Input, Fault>,
  learner: Learner,
  ctx: ComponentContext,
  processName = 'questions',
): void {
  const store = (outputs: Outputs): Process =>
    storeAnswers(ctx, outputs, String, spec.outputLimit);
  ctx.spawn(processName, () => {
    if ('run' in spec) {
      return storeAnswers(ctx, spec.inputs(),
        (input) => runOne(spec, learner, input, ctx), spec.outputLimit);
    }
    const running = spec.runAll(learner, ctx);
    if (!(Symbol.iterator in running)) {
      return running.then((outputs) =>
        ctx.spawn('answers', () => store(outputs)));
    }
    return (function* (): Process {
      yield* store(yield* running);
    })();
  });
}

function runOne<Learner, Input>(
  { run, describe }: RunEach<Learner, Input>,
  learner: Learner,
  input: Input,
  { log }: ComponentContext,
): unknown {
  try {
    return run(learner, input);
  } catch (error) {
    if (describe !== undefined) log(`asked about ${describe(input)}`);
    throw error;
  }
}

/** Builds `CaseSuite.grade`. The function caches its last result, because
 *  grading runs the cases more than once, and most correct answers give the
 *  same outputs. */
function graderOf<Learner, Input, Fault extends CaseFault>(
  spec: CaseSpec<Learner, Input, Fault>,
): CaseSuite<Learner, Fault['rule']>['grade'] {
  let inputs: readonly Input[] | undefined;
  let last: { key: string; results: RuleResults<Fault['rule']> } | undefined;
  return (outputs, at = 0) => {
    const key = JSON.stringify([at, outputs]);
    if (last?.key !== key) {
      inputs ??= [...spec.inputs()];
      last = { key, results: gradeOutputs(spec, inputs, outputs, at) };
    }
    return last.results;
  };
}

function gradeOutputs<Learner, Input, Fault extends CaseFault>(
  spec: CaseSpec<Learner, Input, Fault>,
  inputs: readonly Input[],
  outputs: readonly string[],
  at: Millis,
): RuleResults<Fault['rule']> {
  const { check, review = (all) => all, missingOutput = 'nothing' } = spec;
  const broken = new Set<Fault['rule']>();
  const proven = new Set<Fault['rule']>();
  const failed: FailedCase<Input, Fault>[] = [];
  for (const [index, input] of inputs.entries()) {
    const found = check(input, outputs[index] ?? missingOutput,
      { index, outputs, broken, proven });
    for (const fault of [found ?? []].flat() as Fault[]) {
      broken.add(fault.rule);
      failed.push({ input, index, fault });
    }
  }
  const failures = new Map<Fault['rule'], Failure>();
  for (const { index, fault } of review(failed, { outputs, proven })) {
    if (failures.has(fault.rule)) continue;
    failures.set(fault.rule, failureOf(fault, index, at));
  }
  return { failures, proven };
}

function failureOf(fault: CaseFault, index: number, at: Millis): Failure {
  const { expected, happened, look, entries = [] } = fault;
  const { asked, about, like, part, step, isOrder, world } =
    { asked: index, ...fault };
  const hints = Object
    .entries({ asked, about, like, part, step, isOrder, world })
    .filter(([, value]) => value !== undefined);
  return {
    expected, happened, look, at, entries, ...Object.fromEntries(hints),
  };
}
