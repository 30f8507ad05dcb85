// Checks the numbers and claims in the cloud lesson against simulated runs.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EntryOf, v1 } from '@clusterwright/engine';
import { cloudLoops }
  from '../../engine/control-plane/cloud-controller-manager/index.ts';
import { minutesText, salePicture }
  from '../../site/widgets/experiments/vm-loss/picture.ts';
import { playLoss } from '../../site/widgets/experiments/vm-loss/run.ts';
import { sale } from '../../site/widgets/experiments/vm-loss/steps.ts';
import { LESSONS } from './lessons.ts';
import { lessonRun, play, SCENARIOS, secondsOf, writes } from './runs.ts';
import type { Run } from './runs.ts';

const { body } = LESSONS.find(({ slug }) => slug === 'cloud')!;

function says(words: string): void {
  assert.ok(body.replace(/\s+/g, ' ').includes(words), words);
}

/** Asserts that `ms` is between `least` and `most` seconds, plus half a second
 *  for request latency. */
function within(ms: number, least: number, most: number): void {
  assert.ok(ms >= least * 1_000 && ms <= most * 1_000 + 500, `${ms} ms`);
}

function asked({ entries }: Run, op: string): readonly EntryOf<'cloud'>[] {
  return entries.filter((entry) => entry.kind === 'cloud')
    .filter((entry) => entry.op === op);
}

test('a sold machine costs about two minutes, and a crashed one six', () => {
  for (const seed of ['1', '2', '3']) {
    const sold = playLoss('sold', seed);
    within(sold.missed, 40, 55);
    within(sold.deleted! - sold.missed, 0, 5);
    within(sold.givenUp - sold.deleted!, 40, 60);
    assert.equal(sold.by, 'pod-garbage-collector');
    const crashed = playLoss('crashed', seed);
    within(crashed.missed, 40, 55);
    within(crashed.givenUp - crashed.missed, 300, 300);
    assert.deepEqual([crashed.answer, crashed.deleted], ['runs', undefined]);
    assert.ok(crashed.asked >= crashed.missed, 'a ready node is skipped');
  }
  says('first pay 40 to 55 s of silence');
  says('up to 5 s until the question, and 40 to 60 s for the orphans');
  says('bears the taint for 300 s');
});

test('the picture shows the times of its runs, on a clock that runs on', () => {
  const { variants } = sale();
  const [crashed, sold] = (['crashed', 'sold'] as const).map((loss) => (
    minutesText(playLoss(loss).replaced)));
  assert.deepEqual(variants.map(({ outcome }) => outcome),
    [sold, crashed, crashed]);
  for (const { moments, outcome } of variants) {
    const times = moments.map(({ scene }) => scene.now);
    assert.deepEqual(times, times.toSorted((a, b) => a - b));
    const { text } = salePicture(moments.at(-1)!.scene);
    assert.deepEqual(text.match(/(?<=replaced: )[^<]+/g), [crashed, outcome]);
    for (const { says: sentence, scene } of moments) {
      assert.ok(sentence.split(' ').length <= 16, sentence);
      assert.doesNotMatch(salePicture(scene).text, /undefined|NaN|false</);
    }
  }
});

test('the table has a row for each loop', () => {
  const rows = body.match(/^\| [a-z]/gm)!;
  assert.equal(rows.length, Object.keys(cloudLoops).length);
});

test('a new node has its taint until it has its zone', async () => {
  const states = writes(await lessonRun('machine-sold'), 'nodes')
    .filter(({ key }) => key === 'node-4').map(({ after }) => {
      const { metadata, spec } = after as v1.Node;
      return [
        spec.taints?.some(({ key }) => key.endsWith('/uninitialized')) === true,
        metadata.labels?.['topology.kubernetes.io/zone'] !== undefined,
      ].join();
    });
  assert.deepEqual([...new Set(states)], ['true,false', 'false,true']);
});

test('the service loop waits twice as long each time', async () => {
  const [begin] = SCENARIOS.get('address-pending')!.split('at 32s');
  const run = await play(`${begin}run for 16m`);
  const tries = asked(run, 'ensureLoadBalancer').map(({ at }) => at / 1e6);
  const waits = tries.slice(1).map((s, index) => Math.round(s - tries[index]!));
  assert.deepEqual(waits, [5, 10, 20, 40, 80, 160, 300, 300]);
  says('tries again after 5 s, and doubles the wait up to 300 s');
});

test('the balancer leaves a crashed node out within 10 s', async () => {
  const run = await lessonRun('address-pending');
  const crash = secondsOf(run, (entry) => (
    entry.kind === 'fault' && entry.target === 'node-2'))!;
  const verdict = asked(run, 'healthCheck').at(-1)!;
  assert.equal(verdict.detail, 'node-2 unhealthy');
  within(verdict.at / 1_000 - crash * 1_000, 5, 10);
  says('within 10 s');
});

test('without a cloud the address stays pending', async () => {
  const [begin] = SCENARIOS.get('address-pending')!.split('at 32s');
  const { said } = await play(`${begin!.replace('cluster cloud', 'cluster trio')
    .replace('at 21s crash cloud\n', '')}at 10m kubectl get service web`);
  assert.match(said.at(-1)!, /<pending> +80:30080/);
});
