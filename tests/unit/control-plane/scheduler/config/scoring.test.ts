// Tests configurable scoring strategies. The expected numbers are derived from
// upstream's formulas.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Cache } from '../../../../../engine/control-plane/scheduler/cache.ts';
import { balancedScoreBy, fitScoreBy }
  from '../../../../../engine/control-plane/scheduler/config/scoring.ts';
import type { ScorePlugin }
  from '../../../../../engine/control-plane/scheduler/framework.ts';
import { balancedAllocation }
  from '../../../../../engine/control-plane/scheduler/plugins/balanced-allocation.ts';
import { podInfoOf }
  from '../../../../../engine/control-plane/scheduler/pod-info.ts';
import type * as v1 from '../../../../../engine/machinery/api/v1.ts';

const GPU = 'example.com/gpu';

function podOf(uid: string, requests: Readonly<Record<string, string>>) {
  return podInfoOf({
    metadata: { name: uid, namespace: 'default', uid },
    spec: { containers: [{ name: 'main', resources: { requests } }] },
  } as unknown as v1.Pod);
}

/** Scores a new Pod on a node with 4 CPUs, 8Gi and 4 GPUs, of which an existing
 *  Pod requests 1 CPU, 4Gi and 1 GPU. */
function scoreOf(
  plugin: ScorePlugin,
  requests: Readonly<Record<string, string>>,
): number | undefined {
  const cache = new Cache();
  cache.setNode({
    metadata: { name: 'n1' },
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '9', [GPU]: '4' } },
  } as unknown as v1.Node);
  cache.assume(podOf('old', { cpu: '1', memory: '4Gi', [GPU]: '1' }), 'n1');
  const [node] = cache.nodes;
  const scorer = plugin.score(podOf('new', requests), cache, [node!]);
  return scorer?.scoreOf(node!);
}

test('packs by the resources and weights that are named', () => {
  const plugin = fitScoreBy({
    scoringStrategy: {
      type: 'MostAllocated',
      resources: [{ name: 'cpu', weight: 3 }, { name: GPU, weight: 1 }],
    },
  });
  // CPU scores (1 + 1) / 4 = 50%, and GPU scores (1 + 2) / 4 = 75%. The
  // weighted average is (3 * 50 + 75) / 4.
  assert.equal(scoreOf(plugin, { cpu: '1', [GPU]: '2' }), 56);
  // GPUs do not count for a Pod that requests none.
  assert.equal(scoreOf(plugin, { cpu: '1' }), 50);
});

test('follows the lines of a shape', () => {
  const plugin = fitScoreBy({
    scoringStrategy: {
      type: 'RequestedToCapacityRatio',
      resources: [{ name: 'cpu' }, { name: 'memory' }],
      requestedToCapacityRatio: {
        shape: [
          { utilization: 0, score: 0 }, { utilization: 50, score: 10 },
          { utilization: 100, score: 0 },
        ],
      },
    },
  });
  // CPU is at 50%, which scores 100. Memory is at 75%, which scores 50.
  assert.equal(scoreOf(plugin, { cpu: '1', memory: '2Gi' }), 75);
  // As in upstream, a resource with a score of 0 is left out of the average.
  assert.equal(scoreOf(plugin, { cpu: '1', memory: '4Gi' }), 100);
});

test('balances three resources by their standard deviation', () => {
  const plugin = balancedScoreBy({
    resources: [{ name: 'cpu' }, { name: 'memory' }, { name: GPU }],
  });
  // Without the new Pod, the utilizations are 25, 50 and 25%. Their standard
  // deviation is 11.8, so the balance is 88. With the Pod, all three are 50%,
  // so the balance is 100.
  assert.equal(scoreOf(plugin, { cpu: '1', [GPU]: '1' }), 81);
  assert.equal(scoreOf(plugin, {}), undefined);
});

test('balances as the plugin does that nobody has configured', () => {
  const asked: readonly Readonly<Record<string, string>>[] =
    [{ cpu: '1' }, { memory: '3Gi' }, { cpu: '900m' }];
  for (const requests of asked) {
    assert.equal(scoreOf(balancedScoreBy({}), requests),
      scoreOf(balancedAllocation, requests));
  }
});
