// Tests grading one submission on several simulation engines in parallel. The
// verdict must match a single engine's, and failures must be reported as soon
// as they are known.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RealmFault } from '@clusterwright/engine';
import type { Component } from '@clusterwright/engine';
import { hop } from '../../../cli/hop.ts';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { harness }
  from '../../../exercises/01-state/first-loop/harness.ts';
import * as solution
  from '../../../exercises/01-state/first-loop/solution.ts';
import { Abandoned, judge } from '../../../grader/judge/judge.ts';
import type { JudgeOptions } from '../../../grader/judge/judge.ts';
import { RemoteEngine, serveTrials }
  from '../../../grader/judge/remote-host.ts';
import type { Link } from '../../../grader/judge/remote-host.ts';
import { LocalTrialHost } from '../../../grader/judge/trial-host.ts';
import type { TrialHost } from '../../../grader/judge/trial-host.ts';
import type { CheckResult, Verdict } from '../../../grader/verdict/verdict.ts';
import { localSandboxes } from './local-sandboxes.ts';

const { exercise: whole, reference } = await loadExercise('first-loop');
const scenarios = whole.spec.scenarios
  .map((scenario) => ({ ...scenario, seeds: [1, 2, 3] }));
const budget = { ...whole.spec.budget, requests: 2_000 };
const exercise = { ...whole, spec: { ...whole.spec, scenarios, budget } };
const program = { modules: [] };

function engine(component: Component): TrialHost {
  const played = { program, exercises: [exercise], reference };
  return new LocalTrialHost(played,
    { sandboxes: localSandboxes(component), hop });
}

function verdictOn(
  component: Component, engines = 1, options: Partial<JudgeOptions> = {},
): Promise<Verdict> {
  return judge(exercise, { program, codeDigest: 'abc' }, {
    sandboxes: localSandboxes(component), hop, reference,
    others: () => Array.from({ length: engines - 1 }, () => engine(component)),
    ...options,
  });
}

const baselines = new Map<Component, Verdict>();

/** Returns the cached single-engine verdict, which several tests compare
 *  with. */
async function baselineOf(component: Component): Promise<Verdict> {
  const verdict = baselines.get(component) ?? await verdictOn(component);
  baselines.set(component, verdict);
  return verdict;
}

const right = harness(solution);
/** An answer that stops working after 20 s, so it fails some checks in some
 *  scenarios. */
const forgetful = harness({
  ...solution,
  keepOne: async (...given: Parameters<typeof solution.keepOne>) => {
    const [, { clock }] = given;
    if (clock.now() < 20_000) await solution.keepOne(...given);
  },
});
/** An answer that floods the API server after 40 s, which ends the run early in
 *  one scenario. */
const flooding = harness({
  ...solution,
  keepOne: async (...given: Parameters<typeof solution.keepOne>) => {
    const [, { clock, client }] = given;
    while (clock.now() > 40_000) await client.pods.list();
    await solution.keepOne(...given);
  },
});

const components = { right, forgetful, flooding };

for (const [name, component] of Object.entries(components)) {
  test(`${name}: one, two and five engines give the same bytes`, async () => {
    const one = JSON.stringify(await baselineOf(component));
    for (const engines of [2, 5]) {
      assert.equal(JSON.stringify(await verdictOn(component, engines)), one);
    }
  });
}

/** Serializes a check result without `tried`, the number of runs so far. */
function wordsOf(check: CheckResult): string {
  return JSON.stringify({ ...check, tried: undefined });
}

test('a check that fails is told once, with all that the verdict says of it',
  async () => {
    const told: string[] = [];
    const { checks } = await verdictOn(forgetful, 2, {
      failed: (check) => told.push(wordsOf(check)),
    });
    const failed = checks.filter(({ status }) => status === 'fail')
      .map(wordsOf);
    assert.ok(failed.length > 1);
    assert.deepEqual(told.toSorted(), failed.toSorted());
  });

test('a provisional verdict comes once, after one run a scenario', async () => {
  const told: Verdict[] = [];
  const last = await verdictOn(right, 1, {
    provisional: (verdict) => told.push(verdict),
  });
  const [first] = told;
  assert.equal(told.length, 1);
  assert.equal(first?.runs, exercise.spec.scenarios.length);
  assert.equal(first.points, last.points);
  assert.ok(last.runs > first.runs);
});

test('who abandons a verdict gets none', async () => {
  let abandon: (() => void) | undefined;
  const until = new Promise<void>((resolve) => {
    abandon = resolve;
  });
  const judged = verdictOn(right, 2, { until, provisional: abandon! });
  await assert.rejects(judged, Abandoned);
});

/** Returns both ends of a message channel that delivers structured clones. */
function wire(): [Link, Link] {
  const hears: ((message: unknown) => void)[] = [() => {}, () => {}];
  const end = (own: number): Link => ({
    post: (message) => {
      const clone: unknown = structuredClone(message);
      setImmediate(() => hears[1 - own]!(clone));
    },
    listen: (hear) => {
      hears[own] = hear;
    },
  });
  return [end(0), end(1)];
}

test('an engine behind a wire plays as one beside it', async () => {
  const [here, there] = wire();
  serveTrials(there, async () => engine(forgetful));
  const remote = new RemoteEngine(here, 8);
  const verdict = await verdictOn(forgetful, 1, {
    others: () => [remote.open({ exercise: 'first-loop', program })],
  });
  assert.deepEqual(verdict, await baselineOf(forgetful));
});

test('an engine that is lost leaves its trials to the others', async () => {
  const inner = engine(right);
  let played = 0;
  const dying: TrialHost = {
    atOnce: 4,
    loaded: () => inner.loaded(),
    trace: (job) => inner.trace(job),
    close: () => inner.close(),
    play: async (job) => {
      played += 1;
      if (played > 3) throw new RealmFault('crash', 'gone');
      return inner.play(job);
    },
  };
  const verdict = await verdictOn(right, 1, { others: () => [dying] });
  assert.ok(played > 3);
  assert.deepEqual(verdict, await baselineOf(right));
});
