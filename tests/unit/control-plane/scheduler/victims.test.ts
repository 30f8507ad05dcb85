// Tests how preemption selects victims on a node, and chooses between candidate
// nodes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { PodDisruptionBudget }
  from '../../../../engine/machinery/api/policyv1.ts';
import type * as v1 from '../../../../engine/machinery/api/v1.ts';
import { NodeInfo }
  from '../../../../engine/control-plane/scheduler/node-info.ts';
import { fit } from '../../../../engine/control-plane/scheduler/plugins/fit.ts';
import { podInfoOf }
  from '../../../../engine/control-plane/scheduler/pod-info.ts';
import type { PodInfo }
  from '../../../../engine/control-plane/scheduler/pod-info.ts';
import { leastHarm }
  from '../../../../engine/control-plane/scheduler/preemption/pick-node.ts';
import { selectVictims }
  from '../../../../engine/control-plane/scheduler/preemption/victims.ts';

/** Builds a Pod. `start` is its start time in seconds. */
function podOf(name: string, priority: number, cpu = '1', start = 0): PodInfo {
  return podInfoOf({
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      name, namespace: 'default', uid: name, labels: { app: name[0] },
    },
    spec: { priority, containers: [{
      name: 'main', resources: { requests: { cpu } },
    }] },
    status: { startTime: new Date(start * 1_000).toISOString() },
  } as unknown as v1.Pod);
}

function nodeWith(pods: readonly PodInfo[]): NodeInfo {
  const node = new NodeInfo('a', 0);
  node.setNode({
    metadata: { name: 'a' },
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
  } as unknown as v1.Node);
  for (const pod of pods) node.add(pod);
  return node;
}

function budgetOf(app: string, allowed: number): PodDisruptionBudget {
  return {
    metadata: { name: app, namespace: 'default' },
    spec: { selector: { matchLabels: { app } } },
    status: { disruptionsAllowed: allowed },
  } as unknown as PodDisruptionBudget;
}

/** Returns the victims' names, with one '!' for each PodDisruptionBudget
 *  violation. */
function victimsOf(
  cpu: string,
  pods: readonly PodInfo[],
  ...budgets: readonly PodDisruptionBudget[]
): string {
  const node = nodeWith(pods);
  const snapshot = { nodes: [node], nodesWithImage: () => 0 };
  const found = selectVictims(podOf('new', 9, cpu), node, {
    snapshot, check: (pod, one, now) => fit.filter(pod, now)?.(one),
  }, budgets);
  return 'victims' in found
    ? found.victims.map(({ uid }) => uid).join(' ')
      + '!'.repeat(found.violations)
    : found.reasons.join();
}

test('as few leave as have to, the least important first', () => {
  const pods = [podOf('a1', 5), podOf('a2', 1), podOf('a3', 3), podOf('a4', 9)];
  assert.equal(victimsOf('1', pods), 'a2');
  assert.equal(victimsOf('2', pods), 'a3 a2');
  assert.equal(victimsOf('4', pods), 'Insufficient cpu');
  assert.equal(victimsOf('1', [podOf('a1', 9, '4')]),
    'No preemption victims found for incoming pod');
});

test('among equals the one that has run for the shortest time leaves', () => {
  const pods = [podOf('a1', 1, '2', 20), podOf('a2', 1, '2', 10)];
  assert.equal(victimsOf('1', pods), 'a1');
});

test('Pods that a budget keeps may stay before others', () => {
  const pods = [podOf('a1', 1, '2'), podOf('b1', 2, '2')];
  assert.equal(victimsOf('1', pods), 'a1');
  assert.equal(victimsOf('1', pods, budgetOf('a', 0)), 'b1');
  assert.equal(victimsOf('1', pods, budgetOf('a', 1)), 'a1');
  assert.equal(victimsOf('4', pods, budgetOf('a', 0)), 'b1 a1!');
  assert.equal(victimsOf('4', pods, budgetOf('a', 0), budgetOf('b', 0)),
    'b1 a1!!');
});

test('a budget without a selector keeps nobody', () => {
  const all = { ...budgetOf('a', 0), spec: { selector: {} } };
  assert.equal(victimsOf('1', [podOf('a1', 1, '4')], all), 'a1');
});

/** Returns which of two nodes preemption chooses, given each one's victims. */
function better(
  a: readonly PodInfo[], b: readonly PodInfo[], violations = [0, 0],
): string | undefined {
  const candidates = [a, b].map((victims, i) => ({
    nodeName: 'ab'[i]!, victims, violations: violations[i]!,
  }));
  const chosen = leastHarm(candidates)?.nodeName;
  assert.equal(leastHarm(candidates.toReversed())?.nodeName, chosen);
  return chosen;
}

test('a rule about nodes decides what those before it left open', () => {
  const [low, high] = [podOf('low', 1), podOf('high', 8)];
  const late = podOf('late', 8, '1', 30);
  // The criteria in order: budget violations, highest victim priority, sum of
  // priorities, number of victims, start time.
  assert.equal(better([low], [high, high], [1, 0]), 'b');
  assert.equal(better([high], [low, low, low]), 'b');
  assert.equal(better([high, low], [high, podOf('x', 2)]), 'a');
  assert.equal(better([high, low], [high]), 'b');
  assert.equal(better([high], [late]), 'b');
  assert.equal(better([high, podOf('x', 1, '1', 40)], [late, low]), 'b');
});

test('a victim more is no gain where priorities are negative', () => {
  const below = podOf('below', -5);
  assert.equal(better([below, below], [below]), 'b');
});
