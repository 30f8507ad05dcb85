// Tests server-side apply through the API client that components use.
// tests/parity compares server-side apply with a real API server's responses.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ControlPlane } from '../../../../harness/control-plane.ts';
import type { ApiError } from '../../../../../engine/machinery/api/errors.ts';
import type * as appsv1 from
  '../../../../../engine/machinery/api/appsv1.ts';
import type * as networkingv1 from
  '../../../../../engine/machinery/api/networkingv1.ts';
import type { ApiObject } from '../../../../../engine/machinery/api/meta.ts';
import type * as v1 from '../../../../../engine/machinery/api/v1.ts';
import type {
  ApiRequest, RequestOptions,
} from '../../../../../engine/machinery/contract/request.ts';

const WEB = {
  group: '', version: 'v1', resource: 'pods', namespace: 'default',
  name: 'web',
} as const;
const SHOP = { ...WEB, group: 'apps', resource: 'deployments' } as const;

function plane(): ControlPlane {
  const made = new ControlPlane();
  made.api({
    ...WEB, resource: 'serviceaccounts', verb: 'create',
    body: { metadata: { name: 'default' } },
  });
  return made;
}

function apply<T extends ApiObject>(
  made: ControlPlane,
  target: Omit<ApiRequest, 'verb'>,
  manager: string,
  body: object,
  options: RequestOptions = {},
): T {
  const isApp = target.group === 'apps';
  return made.api<T>({
    ...target, verb: 'patch', patchType: 'apply',
    options: { fieldManager: manager, ...options },
    body: {
      apiVersion: isApp ? 'apps/v1' : 'v1', kind: isApp ? 'Deployment' : 'Pod',
      metadata: { name: 'web' }, ...body,
    },
  });
}

const podWith = (...names: readonly string[]) => ({
  spec: { containers: names.map((name) => ({ name, image: `${name}:1` })) },
});

function deploymentWith(
  containers: readonly object[],
  more: object = {},
): object {
  const labels = { app: 'web' };
  return {
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } }, ...more,
    },
  };
}

/** An Ingress whose one backend has this port. */
function ingressTo(port: object): object {
  return {
    apiVersion: 'networking.k8s.io/v1', kind: 'Ingress',
    spec: { defaultBackend: { service: { name: 'web', port } } },
  };
}

test('who takes over a port by its name takes its number away', () => {
  const made = plane();
  const target = {
    ...WEB, group: 'networking.k8s.io', resource: 'ingresses',
  } as const;
  apply(made, target, 'one', ingressTo({ number: 80 }));
  const after = apply<networkingv1.Ingress>(made, target, 'two',
    ingressTo({ name: 'http' }), { force: true });
  assert.deepEqual(after.spec!.defaultBackend!.service!.port, { name: 'http' });
});

function refusal(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    const { code, reason, message } = error as ApiError;
    return `${code} ${reason}: ${message}`;
  }
  return 'none';
}

/** Maps each 'manager operation subresource' in managedFields to the fields
 *  that it owns. */
function owners({ metadata }: ApiObject): Record<string, unknown> {
  return Object.fromEntries((metadata.managedFields ?? []).map((entry) => [
    [entry.manager, entry.operation, entry.subresource].join(' ').trim(),
    entry.fieldsV1,
  ]));
}

test('makes a Pod where there is none, with defaults that nobody owns', () => {
  const made = plane();
  const pod = apply<v1.Pod>(made, WEB, 'keep-one', podWith('c'));
  assert.equal(pod.spec.restartPolicy, 'Always');
  assert.equal(pod.status.phase, 'Pending');
  assert.deepEqual(owners(pod), {
    'keep-one Apply': {
      'f:spec': {
        'f:containers': {
          'k:{"name":"c"}': { '.': {}, 'f:image': {}, 'f:name': {} },
        },
      },
    },
  });
  const writes = made.stored.length;
  assert.deepEqual(apply(made, WEB, 'keep-one', podWith('c')), pod);
  assert.equal(made.stored.length, writes, 'a second time changes nothing');
});

test('a status is applied to what is there, and makes nothing', () => {
  const made = plane();
  const status = { conditions: [{ type: 'Mine', status: 'True' }] };
  const target = { ...WEB, subresource: 'status' };
  const applied = () => apply<v1.Pod>(made, target, 'me', { status });
  assert.equal(refusal(applied), '404 NotFound: pods "web" not found');
  made.api({ ...WEB, verb: 'create', body: {
    metadata: { name: 'web' }, ...podWith('c'),
  } });
  const { status: after, spec } = applied();
  assert.equal(after.phase, 'Pending');
  assert.deepEqual(after.conditions?.map(({ type }) => type), ['Mine']);
  assert.equal(spec.containers.length, 1);
});

test('what a manager no longer names goes, and what others own stays', () => {
  const made = plane();
  const [a, b, c] = ['a', 'b', 'c'].map((name) =>
    ({ name, image: 'busybox:1.36' }));
  apply(made, SHOP, 'alpha', deploymentWith([a!, b!]));
  apply(made, SHOP, 'beta', deploymentWith([b!, c!], { replicas: 2 }));
  const after = apply<appsv1.Deployment>(
    made, SHOP, 'alpha', deploymentWith([{ ...c, stdin: true }]),
  );
  const { containers } = after.spec.template.spec;
  assert.deepEqual(containers.map(({ name, stdin }) => [name, stdin]),
    [['b', undefined], ['c', true]]);
  assert.equal(after.spec.replicas, 2);
});

test('another value for a field of others is a conflict, unless forced', () => {
  const made = plane();
  const container = { name: 'c', image: 'busybox:1.36' };
  const wanted = (replicas: number) => deploymentWith([container], {
    replicas, paused: replicas > 1,
  });
  apply(made, SHOP, 'alpha', wanted(1));
  made.api({
    ...SHOP, verb: 'patch', patchType: 'merge', body: { spec: { replicas: 3 } },
    options: { fieldManager: 'tuner' },
  });
  assert.equal(refusal(() => apply(made, SHOP, 'beta', wanted(2))),
    '409 Conflict: Apply failed with 2 conflicts: '
    + 'conflicts with "alpha":\n- .spec.paused\n'
    + 'conflicts with "tuner" using apps/v1:\n- .spec.replicas');
  const after = apply<appsv1.Deployment>(
    made, SHOP, 'beta', wanted(2), { force: true },
  );
  assert.equal(after.spec.replicas, 2);
  assert.deepEqual(Object.keys(owners(after)), ['alpha Apply', 'beta Apply']);
});

test('what was there before the first apply belongs to those before', () => {
  const made = plane();
  made.api({ ...WEB, verb: 'create', body: {
    metadata: { name: 'web', labels: { app: 'old' } }, ...podWith('c'),
  } });
  const labelled = (app: string) => () => apply(made, WEB, 'me', {
    metadata: { name: 'web', labels: { app } },
  });
  assert.equal(refusal(labelled('new')), '409 Conflict: Apply failed with 1 '
    + 'conflict: conflict with "before-first-apply" using v1: '
    + '.metadata.labels.app');
  const pod = labelled('old')();
  assert.deepEqual(owners(pod)['me Apply'],
    { 'f:metadata': { 'f:labels': { 'f:app': {} } } });
  const phased = () => apply(made, { ...WEB, subresource: 'status' }, 'me', {
    status: { phase: 'Failed' },
  });
  assert.match(refusal(phased),
    /"before-first-apply" with subresource "status" using v1: \.status\.phase/);
});

test('nothing is recorded for what nobody applies to', () => {
  const made = plane();
  const pod = made.api<v1.Pod>({ ...WEB, verb: 'create', body: {
    metadata: { name: 'web' }, ...podWith('c'),
  } });
  const patched = made.api<v1.Pod>({
    ...WEB, verb: 'patch', patchType: 'merge',
    body: { metadata: { labels: { a: 'b' } } },
    options: { fieldManager: 'me' },
  });
  assert.equal('managedFields' in pod.metadata, false);
  assert.equal('managedFields' in patched.metadata, false);
});

test('one empty entry asks to forget who owns what', () => {
  const made = plane();
  apply(made, WEB, 'me', podWith('c'));
  const pod = made.api<v1.Pod>({
    ...WEB, verb: 'patch', patchType: 'merge',
    body: { metadata: { managedFields: [{}] } },
  });
  assert.equal('managedFields' in pod.metadata, false);
});

test('refuses what is no configuration of that kind, in upstream\'s words',
  () => {
    const made = plane();
    const said = (body: object) => refusal(() => apply(made, WEB, 'me', body));
    assert.equal(said({ kind: 'Node' }),
      '400 BadRequest: invalid object type: /v1, Kind=Node');
    assert.equal(said({ spec: { replicas: 1 } }),
      '500 : failed to create typed patch object (/web; /v1, Kind=Pod): '
      + '.spec.replicas: field not declared in schema');
    assert.equal(said({ metadata: { name: 'web', labels: { a: 1 } } }),
      '500 : failed to create typed patch object (/web; /v1, Kind=Pod): '
      + '.metadata.labels.a: expected string, got '
      + '&value.valueUnstructured{Value:1}');
    assert.equal(said(podWith('c', 'c')),
      '500 : failed to create typed patch object (/web; /v1, Kind=Pod): '
      + '.spec.containers: duplicate entries for key [name="c"]');
    assert.equal(said({ metadata: { name: 'web', uid: 'u' } }),
      '409 Conflict: Operation cannot be fulfilled on pods "web": uid '
      + 'mismatch: the provided object specified uid u, and no existing '
      + 'object was found');
  });

test('refuses a manager without a name, or with one that none can have', () => {
  const made = plane();
  const said = (manager: string) =>
    refusal(() => apply(made, WEB, manager, podWith('c')));
  const start = '422 Invalid: PatchOptions.meta.k8s.io "" is invalid: '
    + 'fieldManager: ';
  assert.equal(said(''),
    `${start}Required value: is required for apply patch`);
  assert.equal(said('m'.repeat(129)),
    `${start}Too long: may not be more than 128 bytes`);
  assert.equal(said('a\u0007'), `${start}Invalid value: "a\\u0007": invalid `
    + 'character U+0007 (at position 1)');
});

test('of two who apply a new object at once, both succeed', () => {
  const made = plane();
  const body = {
    apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, ...podWith('c'),
  };
  made.all(['one', 'two'].map((fieldManager) => ({
    ...WEB, verb: 'patch', patchType: 'apply', body, options: { fieldManager },
  })));
  const pod = made.api<v1.Pod>({ ...WEB, verb: 'get' });
  assert.deepEqual(Object.keys(owners(pod)).sort(), ['one Apply', 'two Apply']);
});
