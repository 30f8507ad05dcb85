// Tests that a playground session is fully described by its script: replaying
// the script gives an identical run.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readScenario } from '../../../../grader/scenario/read.ts';
import { Session } from '../../../../grader/scenario/session.ts';
import { ScriptRunner } from '../../../../site/cluster/script-runner.ts';
import { readStory, storyText }
  from '../../../../site/cluster/session-script.ts';
import { HOST, WEB } from './session-host.ts';

function begun(): Promise<ScriptRunner> {
  return ScriptRunner.begin(readStory('cluster trio seed=7\n'), HOST);
}

/** Simulates a user's session, with commands and faults at irregular times. */
async function lived(): Promise<ScriptRunner> {
  const playing = await begun();
  await playing.playTo(17);
  await playing.enter('kubectl apply -f -', WEB);
  for (const to of [33, 34, 250, 1_999]) await playing.playTo(to);
  await playing.enter('kubectl drain node-1 --ignore-daemonsets', '');
  await playing.enter('crash node-2', '');
  await playing.playTo(60_000);
  await playing.enter('start node-2', '');
  await playing.playTo(90_000);
  return playing;
}

test('a story played again in one piece has the same bytes', async () => {
  const first = await lived();
  const again =
    await ScriptRunner.begin(readStory(storyText(first.story)), HOST);
  await again.playTo(90_000);
  assert.equal(again.cluster.digest(), first.cluster.digest());
  assert.deepEqual(again.done, first.done);
});

test('the runner plays the same text to the same bytes', async () => {
  const first = await lived();
  const session = new Session(HOST);
  for (const directive of readScenario(storyText(first.story))) {
    await session.execute(directive);
  }
  await session.runTo(90_000);
  assert.equal(session.cluster.digest(), first.cluster.digest());
});

test('nobody waits for a command that another overlaps', async () => {
  const { story } = await lived();
  assert.deepEqual(story.deeds.map(({ at, text }) => [at, text]), [
    [17, 'kubectl apply -f -'],
    [1_999, 'kubectl drain node-1 --ignore-daemonsets &'],
    [2_000, 'crash node-2'],
    [60_000, 'start node-2'],
  ]);
});

test('a command says what it printed once it has ended', async () => {
  const playing = await begun();
  await playing.enter('kubectl get pods', '');
  assert.equal(playing.done[0]!.isWaiting, true);
  await playing.playTo(100);
  const [{ output, isWaiting, hasFailed }] = playing.done as [never];
  assert.deepEqual({ output, isWaiting, hasFailed }, {
    output: 'No resources found in default namespace.',
    isWaiting: false, hasFailed: false,
  });
});

test('what cannot be done is no part of the story', async () => {
  const playing = await begun();
  await assert.rejects(playing.enter('crash node-9', ''),
    /expected a component or node/);
  assert.deepEqual(playing.story.deeds, []);
  await playing.enter('crash node-1', '');
  assert.equal(playing.story.deeds.length, 1);
});

test('a terminal has words and errors in the order in which they came',
  async () => {
    const playing = await begun();
    await playing.enter('kubectl apply -f -', `${WEB}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 4, selector: {matchLabels: {app: web}}}`);
    await playing.playTo(20_000);
    await playing.enter('kubectl drain node-1 --timeout=8s', '');
    await playing.playTo(40_000);
    const words = playing.done[1]!.output.split('\n')
      .map((line) => line.slice(0, 8));
    // The node has two Pods, and drain retries both after 5 s.
    assert.deepEqual(words.slice(0, 7), [
      'node/nod', 'evicting', 'evicting', 'error wh', 'error wh',
      'evicting', 'evicting',
    ]);
  });

test('a command prints as time passes, until Ctrl-C', async () => {
  const playing = await begun();
  await playing.enter('kubectl get pods --watch | grep Running', '');
  await playing.playTo(1_000);
  await playing.enter('kubectl create deployment web --image=nginx', '');
  await playing.playTo(10_000);
  const before = playing.done[0]!;
  assert.match(before.output, /^web-\S+ +1\/1 +Running[^\n]*$/);
  assert.equal(before.isWaiting, true);
  await playing.enter('interrupt', '');
  await playing.playTo(10_100);
  const { output, isWaiting, hasFailed } = playing.done[0]!;
  assert.deepEqual({ output, isWaiting, hasFailed },
    { output: before.output, isWaiting: false, hasFailed: false });
  await playing.enter('kubectl scale deployment web --replicas=3', '');
  await playing.playTo(20_000);
  assert.equal(playing.done[0]!.output, output);

  const again =
    await ScriptRunner.begin(readStory(storyText(playing.story)), HOST);
  await again.playTo(20_000);
  assert.equal(again.cluster.digest(), playing.cluster.digest());
  assert.deepEqual(again.done, playing.done);
});

test('what waits for the last line prints nothing before it', async () => {
  const playing = await begun();
  await playing.enter('kubectl get nodes --watch | wc -l', '');
  await playing.playTo(1_000);
  assert.equal(playing.done[0]!.output, '');
  await playing.enter('interrupt', '');
  await playing.playTo(1_100);
  assert.equal(playing.done[0]!.output, '4');
  await playing.enter('kubectl get nodes | grep "["', '');
  await playing.playTo(1_200);
  assert.equal(playing.done.at(-1)!.output, "grep: bad regex '['");
});

test('who opens a story whose file is missing hears it there', async () => {
  const story = readStory('cluster solo\n\nat 1s kubectl apply -f x.yaml\n');
  const playing = await ScriptRunner.begin(story, HOST);
  await playing.playTo(2_000);
  assert.equal(playing.done[0]!.output, 'there is no file x.yaml');
});
