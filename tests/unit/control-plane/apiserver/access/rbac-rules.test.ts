// Tests which requests an RBAC PolicyRule allows.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allows } from
  '../../../../../engine/control-plane/apiserver/access/rbac-rules.ts';
import type { Action } from
  '../../../../../engine/control-plane/apiserver/kinds/authorizer-interface.ts';
import type { PolicyRule } from '../../../../../engine/machinery/api/rbacv1.ts';

const GET: Action = {
  verb: 'get', group: '', resource: 'pods', subresource: '',
  namespace: 'default', name: 'web',
};
const PODS: PolicyRule = {
  verbs: ['get'], apiGroups: [''], resources: ['pods'],
};

const ALLOWED: readonly (readonly [string, PolicyRule, Partial<Action>])[] = [
  ['what it names', PODS, {}],
  ['all verbs by *', { ...PODS, verbs: ['*'] }, { verb: 'delete' }],
  ['all groups by *', { ...PODS, apiGroups: ['*'] }, { group: 'apps' }],
  ['everything by *', { ...PODS, resources: ['*'] }, { subresource: 'log' }],
  ['a subresource', { ...PODS, resources: ['pods/log'] },
    { subresource: 'log' }],
  ['the subresource of all', { ...PODS, resources: ['*/scale'] },
    { subresource: 'scale' }],
  ['a name', { ...PODS, resourceNames: ['web'] }, {}],
  ['a path', { verbs: ['get'], nonResourceURLs: ['/healthz'] },
    { path: '/healthz' }],
  ['what is below a path', { verbs: ['get'], nonResourceURLs: ['/logs/*'] },
    { path: '/logs/a/b' }],
];
for (const [what, rule, action] of ALLOWED) {
  test(`a rule allows ${what}`, () => {
    assert.equal(allows(rule, { ...GET, ...action }), true);
  });
}

const REFUSED: readonly (readonly [string, PolicyRule, Partial<Action>])[] = [
  ['another verb', PODS, { verb: 'list' }],
  ['another group', PODS, { group: 'apps' }],
  ['a subresource of what it names', PODS, { subresource: 'log' }],
  ['the object of a subresource', { ...PODS, resources: ['pods/log'] }, {}],
  ['another name', { ...PODS, resourceNames: ['api'] }, {}],
  ['a list where it has names', { ...PODS, resourceNames: ['web'] },
    { name: '' }],
  ['a path by resources', { ...PODS, resources: ['*'], apiGroups: ['*'] },
    { path: '/healthz' }],
  ['a path that only begins alike',
    { verbs: ['get'], nonResourceURLs: ['/logs'] }, { path: '/logs/a' }],
];
for (const [what, rule, action] of REFUSED) {
  test(`a rule does not allow ${what}`, () => {
    assert.equal(allows(rule, { ...GET, ...action }), false);
  });
}
