// Checks that each what-if scenario on /cluster/ has the outcome that it
// promises.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { censusOf } from '../../../../grader/scenario/cluster-summary.ts';
import { ScriptRunner } from '../../../../site/cluster/script-runner.ts';
import { QUESTIONS } from '../../../../site/cluster/what-if-questions.ts';
import { readStory } from '../../../../site/cluster/session-script.ts';
import { HOST } from './session-host.ts';

type Census = ReturnType<typeof censusOf>;

interface Answer {
  /** The time at which to check the cluster, in seconds. */
  readonly at: number;
  /** A command to enter beforehand, with its time in seconds. */
  readonly entered?: readonly [number, string];
  readonly says: (census: Census) => readonly unknown[];
  readonly expected: readonly unknown[];
}

function workloads({ workloads: all }: Census): string[] {
  return all.map(({ label }) => label);
}

function counted(census: Census, ...labels: string[]): number {
  return census.nodes.flatMap(({ pods }) => pods)
    .filter(({ label }) => labels.includes(label)).length;
}

const ANSWERS: Readonly<Record<string, readonly Answer[]>> = {
  'node-dies': [
    { at: 120, says: workloads, expected: ['3 of 4 ready'] },
    { at: 420, says: workloads, expected: ['4 of 4 ready'] },
  ],
  'pod-pending': [{
    at: 3,
    says: ({ waiting }) =>
      waiting.map(({ why }) => why.includes('3 Insufficient cpu')),
    expected: [true],
  }],
  'drain-budget': [{
    at: 90, says: workloads,
    expected: ['2 of 2 ready', 'allows 0 to be evicted'],
  }],
  'bad-image': [{
    at: 300,
    says: (census) => [
      ...workloads(census), counted(census, 'Ready'),
      counted(census, 'ErrImagePull', 'ImagePullBackOff'),
    ],
    expected: ['3 of 4 ready', 3, 2],
  }],
  'no-api-server': [{
    at: 150, entered: [60, 'start kube-apiserver'],
    says: (census) => census.nodes.flatMap(({ pods }) => pods)
      .map(({ label, restarts }) => `${label} ${restarts}`),
    expected: ['Ready 1', 'Ready 1', 'Ready 1'],
  }],
  'two-zones': [
    { at: 120, says: workloads, expected: ['3 of 6 ready'] },
    { at: 420, says: workloads, expected: ['6 of 6 ready'] },
  ],
  'lost-quorum': [{
    at: 35, entered: [25, 'kubectl scale deployment tickets --replicas=3'],
    says: workloads, expected: ['3 of 3 ready'],
  }, {
    at: 120, entered: [45, 'kubectl scale deployment tickets --replicas=4'],
    says: workloads, expected: ['3 of 3 ready'],
  }],
  'sold-machine': [{
    at: 180,
    says: (census) => [census.nodes.map(({ name }) => name), workloads(census)],
    expected: [['node-1', 'node-2'], ['2 of 3 ready']],
  }, { at: 420, says: workloads, expected: ['3 of 3 ready'] }],
  // The figure for this scenario is tested in tests/unit/site/request-tracing/.
  'two-of-three': [
    { at: 60, says: (census) => [counted(census, 'Ready')], expected: [3] },
  ],
};

for (const [name, opensAt] of Object.entries(QUESTIONS)) {
  test(`${name} is answered`, async () => {
    const text = readFileSync(`site/cluster/questions/${name}.txt`, 'utf8');
    const playing = await ScriptRunner.begin(readStory(text), HOST);
    await playing.playTo(opensAt);
    for (const { at, entered, says, expected } of ANSWERS[name]!) {
      if (entered !== undefined) {
        await playing.playTo(entered[0] * 1_000);
        await playing.enter(entered[1], '');
      }
      await playing.playTo(at * 1_000);
      const census = censusOf({ list: (of) => playing.cluster.objects(of) });
      assert.deepEqual(says(census), expected, `at ${at} s`);
    }
  });
}

test('a drain that may evict nobody ends with its time', async () => {
  const text = readFileSync('site/cluster/questions/drain-budget.txt', 'utf8');
  const playing = await ScriptRunner.begin(readStory(text), HOST);
  await playing.playTo(60_000);
  const { output, hasFailed } = playing.done.at(-1)!;
  assert.equal(hasFailed, true);
  assert.match(output, /disruption budget/);
});
