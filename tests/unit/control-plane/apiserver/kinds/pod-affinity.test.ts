// Tests merging matchLabelKeys and mismatchLabelKeys into a Pod affinity term's
// selector.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withLabelKeys } from
  '../../../../../engine/control-plane/apiserver/kinds/pod-affinity.ts';
import type * as v1 from '../../../../../engine/machinery/api/v1.ts';

function podWith(term: object): v1.Pod {
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: { name: 'a', labels: { app: 'web', hash: '7' } },
    spec: { containers: [], affinity: { podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'zone', ...term },
      ],
    } } },
  } as unknown as v1.Pod;
}

function selectorOf({ spec }: v1.Pod): v1.LabelSelector | undefined {
  return spec.affinity?.podAntiAffinity
    ?.requiredDuringSchedulingIgnoredDuringExecution?.[0]?.labelSelector;
}

test("a Pod's own labels are added to the selector of a term", () => {
  const pod = podWith({
    labelSelector: { matchLabels: { app: 'web' } },
    matchLabelKeys: ['hash', 'absent'], mismatchLabelKeys: ['app'],
  });
  assert.deepEqual(selectorOf(withLabelKeys(pod)), {
    matchLabels: { app: 'web' }, matchExpressions: [
      { key: 'hash', operator: 'In', values: ['7'] },
      { key: 'app', operator: 'NotIn', values: ['web'] },
    ],
  });
});

test('a term without a selector still means nobody', () => {
  const pod = podWith({ matchLabelKeys: ['hash'] });
  assert.equal(selectorOf(withLabelKeys(pod)), undefined);
});
