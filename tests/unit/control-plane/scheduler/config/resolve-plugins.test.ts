// Tests how a profile's enabled and disabled plugins are merged with the
// defaults.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planOf }
  from
  '../../../../../engine/control-plane/scheduler/config/resolve-plugins.ts';
import { OWN_PLUGINS }
  from
  '../../../../../engine/control-plane/scheduler/config/plugin-registry.ts';
import { optionsOf }
  from '../../../../../engine/control-plane/scheduler/config/profiles.ts';
import type { PluginSets }
  from '../../../../../engine/control-plane/scheduler/config/configuration.ts';
import type { PluginHost }
  from '../../../../../engine/control-plane/scheduler/framework.ts';
import { defaultProfile }
  from '../../../../../engine/control-plane/scheduler/profile.ts';

const KNOWN = new Map(Object.entries(OWN_PLUGINS).map(([name, { points }]) =>
  [name, points]));

function scoresOf(plugins: PluginSets): readonly string[] {
  const { at, weights } = planOf({ plugins }, KNOWN);
  return at.score.map((name) => `${name} ${weights.get(name)}`);
}

const named = (...names: readonly string[]) => names.map((name) => ({ name }));

test('gives a profile that says nothing the plugins of the default one', () => {
  const knowledge = {
    selectorsOf: () => [], namespaceLabels: () => undefined,
  };
  const own = defaultProfile(knowledge);
  const [configured] = optionsOf({}, new Map(Object.entries(OWN_PLUGINS)))
    .profiles(knowledge, {} as PluginHost);
  const namesIn = (plugins: readonly { readonly name: string }[]) =>
    plugins.map(({ name }) => name).filter((name) => name !== 'VolumeBinding');
  const scores = ({ scores: all }: typeof own) =>
    all.map(({ plugin, weight }) => [plugin.name, weight]);
  assert.deepEqual(scores(configured!), scores(own));
  for (const point of ['preEnqueue', 'filters', 'postFilters'] as const) {
    assert.deepEqual(namesIn(configured![point]), namesIn(own[point]), point);
  }
});

test('changes a weight where the plugin stands', () => {
  const plugins = {
    multiPoint: { enabled: [{ name: 'NodeAffinity', weight: 9 }] },
  };
  assert.deepEqual(scoresOf(plugins).slice(0, 3),
    ['TaintToleration 3', 'NodeAffinity 9', 'NodeResourcesFit 1']);
});

test('asks a plugin first that is enabled at a point of its own', () => {
  const enabled = [{ name: 'ImageLocality', weight: 5 }];
  assert.deepEqual(scoresOf({ score: { enabled } }).slice(0, 2),
    ['ImageLocality 5', 'TaintToleration 3']);
});

test('leaves out what is disabled, at one point or at all', () => {
  const one = planOf({
    plugins: { score: { disabled: named('TaintToleration') } },
  }, KNOWN);
  assert.equal(one.at.score.includes('TaintToleration'), false);
  assert.equal(one.at.filter.includes('TaintToleration'), true);
  const all = planOf({
    plugins: { multiPoint: { disabled: named('TaintToleration') } },
  }, KNOWN);
  assert.equal(all.at.filter.includes('TaintToleration'), false);
});

test('keeps only what is enabled beside a star', () => {
  assert.deepEqual(scoresOf({
    score: { disabled: named('*'), enabled: named('NodeResourcesFit') },
  }), ['NodeResourcesFit 1']);
  const { at } = planOf({
    plugins: {
      multiPoint: {
        disabled: named('*'),
        enabled: named('PrioritySort', 'DefaultBinder', 'NodeResourcesFit'),
      },
    },
  }, KNOWN);
  assert.deepEqual([at.filter, at.score, at.postFilter],
    [['NodeResourcesFit'], ['NodeResourcesFit'], []]);
});
