// Compares the expected answers of the scheduler-score exercise with the
// engine's scheduler, which is itself tested against recordings of the real
// one.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { NodeInfo } from '../../../engine/control-plane/scheduler/node-info.ts';
import { podInfoOf } from '../../../engine/control-plane/scheduler/pod-info.ts';
import { defaultProfile }
  from '../../../engine/control-plane/scheduler/profile.ts';
import { Scores } from '../../../engine/control-plane/scheduler/score.ts';
import { controllerOf, isFinished } from '../../../engine/realm.ts';
import type { v1 } from '../../../engine/realm.ts';
import { correctScores }
  from '../../../exercises/02-scheduling/scheduler-score/cases.ts';
import { describeInput, inputs }
  from '../../../exercises/02-scheduling/scheduler-score/inputs.ts';
import type { Input }
  from '../../../exercises/02-scheduling/scheduler-score/inputs.ts';
import { PLUGINS, WEIGHTS }
  from '../../../exercises/02-scheduling/scheduler-score/model.ts';

const { scores: plugins } = defaultProfile({
  selectorsOf: (pod) => (controllerOf(pod) === undefined ? []
    : [{ matchLabels: pod.metadata.labels! }]),
  namespaceLabels: () => undefined,
});
const scores = new Scores(plugins);

/** Adds the label by which the Pod's ReplicaSet would select it. */
function labeled(pod: v1.Pod): v1.Pod {
  const set = controllerOf(pod)?.uid ?? 'none';
  return { ...pod, metadata: { ...pod.metadata, labels: { set } } };
}

/** The engine's scores, or undefined if it skips the plugin for this input. */
function engineResult(
  { plugin, pod, feasible }: Input,
): readonly number[] | undefined {
  const nodes = feasible.map(({ node, pods }) => {
    const { name } = node.metadata;
    const info = new NodeInfo(name);
    const labels = { ...node.metadata.labels, 'kubernetes.io/hostname': name };
    info.setNode({ ...node, metadata: { ...node.metadata, labels } });
    for (const each of pods) {
      if (!isFinished(each)) info.add(podInfoOf(labeled(each)));
    }
    return info;
  });
  const snapshot = { nodes, nodesWithImage: () => 0 };
  return scores.run(podInfoOf(labeled(pod)), snapshot, nodes)
    .find(({ name }) => name === plugin)
    ?.scores.map((score) => score / WEIGHTS[plugin]);
}

test('each test case has the answer of kube-scheduler', () => {
  const answers = new Map(PLUGINS.map((plugin) =>
    [plugin, new Set<string>()]));
  for (const input of inputs()) {
    const right = correctScores(input).map((score) => score.right);
    const said = engineResult(input);
    const words = `${input.plugin} for ${describeInput(input)}`;
    if (said === undefined) assert.equal(new Set(right).size, 1, words);
    else assert.deepEqual(right, said, words);
    answers.get(input.plugin)!.add(right.join(' '));
  }
  for (const [plugin, all] of answers) assert.ok(all.size > 5, plugin);
  // The outputs reach the grader in a ConfigMap, which has room for 500
  // distinct ones.
  const count = new Set([...answers.values()].flatMap((all) => [...all])).size;
  assert.ok(count < 250, `${count} different answers`);
});

test('the weights are those of kube-scheduler', () => {
  for (const { plugin: { name }, weight } of plugins) {
    const own = PLUGINS.find((plugin) => plugin === name);
    if (own !== undefined) assert.equal(WEIGHTS[own], weight);
  }
});
