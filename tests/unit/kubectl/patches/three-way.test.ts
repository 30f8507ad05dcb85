// Tests three-way merge patches. The expected patches are what
// k8s.io/apimachinery v0.36.0 computes for the same three objects.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { rootOf, structOf } from
  '../../../../engine/control-plane/apiserver/schema/index.ts';
import { threeWayPatch } from
  '../../../../engine/kubectl/patches/three-way.ts';
import { sorted } from '../../../../engine/kubectl/sorted.ts';
import { deployments, services } from
  '../../../../engine/machinery/api/resource.ts';
import type { Resource } from '../../../../engine/machinery/api/resource.ts';
import '../../../../engine/control-plane/apiserver/kinds/index.ts';

type Json = Readonly<Record<string, unknown>>;

const same = (target: Json): Json => target;
const SCHEMA = { rootOf, structOf, patched: same, changedBy: same };

function patch(
  resource: Resource | undefined,
  last: object,
  wanted: object,
  current: object,
): string {
  const all = { last, wanted, current } as Record<'last', Json>;
  return JSON.stringify(sorted(threeWayPatch(
    all as never, resource === undefined ? undefined : rootOf(resource), SCHEMA,
  )));
}

const pod = (spec: object): object => ({ spec: { template: { spec } } });
const inPod = (text: string): string =>
  `{"spec":{"template":{"spec":{${text}}}}}`;

test('a port that changes its number takes the place of the old one', () => {
  const port = (ports: object[]): object => ({ spec: { ports } });
  assert.equal(patch(services, port([{ port: 80 }]), port([{ port: 8080 }]),
    port([{ port: 80, protocol: 'TCP', targetPort: 80 }])),
  '{"spec":{"$setElementOrder/ports":[{"port":8080}],'
    + '"ports":[{"port":8080},{"$patch":"delete","port":80}]}}');
});

test('what a container lost goes, and what others gave it stays', () => {
  const keep = { name: 'KEEP', value: '1' };
  const debug = { name: 'DEBUG', value: '1' };
  const theirs = { name: 'THEIRS', value: '1' };
  const whole = { name: 'web', image: 'a', args: ['x'], resources: {} };
  const helper = { name: 'helper', image: 'b' };
  assert.equal(patch(deployments,
    pod({ containers: [{ ...whole, env: [debug, keep] }, helper] }),
    pod({ containers: [{ name: 'web', image: 'a', env: [keep] }] }),
    pod({ containers: [{ ...whole, env: [debug, keep, theirs] }, helper] })),
  inPod('"$setElementOrder/containers":[{"name":"web"}],"containers":['
    + '{"$setElementOrder/env":[{"name":"KEEP"}],"args":null,'
    + '"env":[{"$patch":"delete","name":"DEBUG"}],"name":"web",'
    + '"resources":null},{"$patch":"delete","name":"helper"}]'));
});

test('a manifest that says what is there is an empty patch', () => {
  const spec = { containers: [{ name: 'web', image: 'a' }] };
  const more = [{ name: 'web', image: 'a', imagePullPolicy: 'Always' }];
  assert.equal(patch(deployments, pod(spec), pod(spec),
    pod({ containers: more, restartPolicy: 'Always' })), '{}');
});

test('another strategy names the keys that stay', () => {
  const with_ = (strategy: object): object => ({ spec: { strategy } });
  const rolling = { type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } };
  assert.equal(patch(deployments, with_(rolling), with_({ type: 'Recreate' }),
    with_(rolling)), '{"spec":{"strategy":{"$retainKeys":["type"],'
    + '"rollingUpdate":null,"type":"Recreate"}}}');
  assert.equal(patch(deployments,
    pod({ volumes: [{ name: 'v', emptyDir: {} }] }),
    pod({ volumes: [{ name: 'v', configMap: { name: 'c' } }] }),
    pod({ volumes: [{ name: 'v', emptyDir: {} }, { name: 'theirs' }] })),
  inPod('"$setElementOrder/volumes":[{"name":"v"}],"volumes":[{"$retainKeys":'
    + '["configMap","name"],"configMap":{"name":"c"},"emptyDir":null,'
    + '"name":"v"}]'));
});

test('scalars leave a merged list by name', () => {
  const with_ = (...finalizers: string[]): object =>
    ({ metadata: { finalizers } });
  assert.equal(patch(deployments, with_('a/1', 'b/2'), with_('b/2', 'c/3'),
    with_('a/1', 'b/2', 'd/4')), '{"metadata":{'
    + '"$deleteFromPrimitiveList/finalizers":["a/1"],'
    + '"$setElementOrder/finalizers":["b/2","c/3"],"finalizers":["c/3"]}}');
});

test('a list without a merge key is sent whole', () => {
  const with_ = (...keys: string[]): object =>
    pod({ tolerations: keys.map((key) => ({ key })) });
  assert.equal(patch(deployments, with_('a', 'b'), with_('b'),
    with_('a', 'b', 'c')), inPod('"tolerations":[{"key":"b"}]'));
});

test('another order alone is a change', () => {
  const with_ = (...names: string[]): object =>
    pod({ containers: names.map((name) => ({ name })) });
  assert.equal(patch(deployments, with_('a', 'b'), with_('b', 'a'),
    with_('a', 'b')),
  inPod('"$setElementOrder/containers":[{"name":"b"},{"name":"a"}]'));
});

test('a kind whose type nobody knows gets a JSON merge patch', () => {
  const spec = (of: object): object => ({ spec: of });
  assert.equal(patch(undefined,
    spec({ sails: [{ name: 'a' }], mast: { wood: 'oak', height: 3 }, hue: 1 }),
    spec({ sails: [{ name: 'b' }], mast: { height: 4 } }),
    spec({ sails: [{ name: 'a' }], mast: { wood: 'oak', height: 3 }, hue: 1 })),
  '{"spec":{"hue":null,"mast":{"height":4,"wood":null},'
    + '"sails":[{"name":"b"}]}}');
});

test('an item without its merge key is named', () => {
  const broken = pod({ containers: [{ image: 'a' }] });
  const there = pod({ containers: [{ name: 'a' }] });
  assert.throws(() => patch(deployments, {}, broken, there), {
    name: 'UsageError',
    message: 'map: {"image":"a"} does not contain declared merge key: name',
  });
});
