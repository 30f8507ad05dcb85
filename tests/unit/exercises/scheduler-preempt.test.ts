// Runs the test cases of the scheduler-preempt exercise against the built-in
// scheduler. That scheduler matches recordings of the real kube-scheduler, so
// the exercise must accept its choices.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createRandom } from '../../../engine/kernel/random.ts';
import { Cache } from '../../../engine/control-plane/scheduler/cache.ts';
import { SchedulingCycle }
  from '../../../engine/control-plane/scheduler/cycle.ts';
import { podInfoOf } from '../../../engine/control-plane/scheduler/pod-info.ts';
import { defaultProfile }
  from '../../../engine/control-plane/scheduler/profile.ts';
import { isFinished } from '../../../engine/realm.ts';
import type { Preemption }
  from '../../../exercises/02-scheduling/scheduler-preempt/contract.ts';
import { describeInput, inputs }
  from '../../../exercises/02-scheduling/scheduler-preempt/inputs.ts';
import type { Input }
  from '../../../exercises/02-scheduling/scheduler-preempt/inputs.ts';
import { faultIn }
  from '../../../exercises/02-scheduling/scheduler-preempt/model.ts';

function chosenByTheEngine(
  { pod, on, budgets }: Input,
): Preemption | undefined {
  const cache = new Cache();
  for (const { node, pods } of on) {
    cache.setNode(node);
    for (const each of pods) {
      if (!isFinished(each)) {
        cache.assume(podInfoOf(each), node.metadata.name);
      }
    }
  }
  let chosen: Preemption | undefined;
  const profile = defaultProfile({
    selectorsOf: () => [], namespaceLabels: () => undefined,
    preemption: {
      random: createRandom('1'), * prepare() {}, budgets: () => budgets,
      isEvictingFor: () => false,
      evict(_, { nodeName, victims }) {
        chosen = { nodeName, victims: victims.map((victim) => victim.pod) };
      },
    },
  });
  const decision = new SchedulingCycle(profile, createRandom('1'))
    .run(podInfoOf(pod), cache);
  assert.equal(decision.nodeName, undefined, 'a node fits');
  return chosen;
}

test('kube-scheduler chooses right in each test case', () => {
  const rules = new Map<string, number>();
  for (const input of inputs()) {
    const chosen = chosenByTheEngine(input);
    assert.equal(faultIn(input, chosen), undefined, describeInput(input));
    const nodeName = chosen?.nodeName ?? 'nobody';
    rules.set(nodeName, (rules.get(nodeName) ?? 0) + 1);
  }
  assert.deepEqual([...rules.keys()].sort(),
    ['nobody', 'node-1', 'node-2', 'node-3']);
});
