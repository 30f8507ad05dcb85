// Tests cases() from the exercise authors' toolkit. It runs the learner's code
// on a list of inputs and grades the outputs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '#cluster';
import { runOf } from '#grader';
import { cases, pass, ruleChecks, runInLockstep } from '#kit';
import { hop } from '../../../../cli/hop.ts';

/** A sample exercise: double a number. Negative inputs are graded under a
 *  separate rule. */
const DOUBLING = {
  inputs: () => [1, 2, -1, 3],
  check(input, output, { proven }) {
    const rule = input < 0 ? 'negative' : 'positive';
    if (output === String(input * 2)) return void proven.add(rule);
    return { rule, expected: String(input * 2), happened: output, look: '' };
  },
};
const run = (learner, input) => learner(input);

/** Runs a suite of test cases on the learner's code in a cluster, and returns
 *  the run. */
async function play(suite, learner, annotation = 'all') {
  const actor = 'controllers/test';
  const cluster = createCluster({
    hop, slots: { [actor]: (ctx) => suite.serve(learner, ctx) },
  });
  await cluster.runAsync('1s');
  cluster.kubectl(
    ['annotate', 'node', 'node-1', `clusterwright/questions=${annotation}`]);
  await cluster.runAsync('1s');
  return runOf(cluster, { actor });
}

test('each rule gets its first failure, with the index of the case', () => {
  const { failures, proven } =
    cases({ ...DOUBLING, run }).grade(['2', '5', '-2'], 7);
  assert.deepEqual([...failures], [['positive', {
    expected: '4', happened: '5', look: '', entries: [], asked: 1, at: 7,
  }]]);
  assert.deepEqual([...proven], ['positive', 'negative']);
});

test('an output that never arrived fails its case', () => {
  const { failures } = cases({ ...DOUBLING, run }).grade(['2', '4', '-2']);
  assert.equal(failures.get('positive').happened, 'nothing');
});

test('a failure has no private fields, and may blame no case', () => {
  const fault = { expected: 'a', happened: 'b', look: 'c' };
  const { failures } = cases({
    ...DOUBLING, run,
    check: () => ({ ...fault, rule: 'any', asked: undefined, size: 3 }),
  }).grade([]);
  assert.deepEqual(failures.get('any'), { ...fault, at: 0, entries: [] });
});

test('review can reorder and drop failures', () => {
  const { failures } = cases({
    ...DOUBLING, run,
    review: (failed) => failed.filter(({ input }) => input > 0).reverse(),
  }).grade(['0', '0', '0', '0']);
  assert.deepEqual([...failures].map(([rule, { asked }]) => [rule, asked]),
    [['positive', 3]]);
});

test('results for different outputs are not confused', () => {
  const suite = cases({ ...DOUBLING, run });
  assert.equal(suite.grade(['2', '4', '-2', '6']).failures.size, 0);
  assert.equal(suite.grade(['2', '4', '2', '6']).failures.size, 1);
});

const RUNNERS = {
  'run': { run },
  'runAll as a generator': {
    * runAll(learner, { clock }) {
      yield* clock.sleep(5);
      return DOUBLING.inputs().map(learner);
    },
  },
  'runAll in lockstep': {
    async runAll(learner, ctx) {
      const outputs = [];
      await runInLockstep(DOUBLING.inputs().map((input, i) => ({
        begin() {},
        advance: () => void (outputs[i] = learner(input)),
      })), ctx);
      return outputs;
    },
  },
};

for (const [title, runner] of Object.entries(RUNNERS)) {
  test(`${title} sends outputs through the journal`, async () => {
    const suite = cases({ ...DOUBLING, ...runner });
    const { failures, proven } =
      suite.results(await play(suite, (n) => Math.abs(n) * 2));
    assert.deepEqual([...failures.keys(), ...proven], ['negative', 'positive']);
    assert.equal(failures.get('negative').happened, '2');
  });
}

test('an extended check uses the cases only in their own run', async () => {
  const suite = cases({ ...DOUBLING, run, outputLimit: 3 });
  const check = suite.extend({ id: 'positive', run: () => pass(false) });
  const { failure } = check.run(await play(suite, () => 'abcdef'));
  assert.equal(failure.happened, 'abc');
  assert.deepEqual(check.run(await play(suite, () => 0, 'other')), pass(false));
});

test('ruleChecks evaluates a run once for all of its checks', () => {
  let count = 0;
  const checks = ruleChecks({ a: 'A.', b: 'B.' }, () => {
    count += 1;
    return { failures: new Map(), proven: new Set(['b']) };
  });
  const one = {};
  assert.deepEqual(checks.map((check) => check.run(one)),
    [pass(false), pass(true)]);
  assert.equal(count, 1);
});
