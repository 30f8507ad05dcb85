// NetworkPolicy test cases from upstream's test/e2e/network/netpol. Each
// applies a set of policies and checks which connections between nine Pods are
// dropped.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PODS, PolicyModel } from '../../../harness/network-policy-model.ts';
import type { Policy } from '../../../harness/network-policy-model.ts';

const model = new PolicyModel();

const pod = (name: string) =>
  ({ podSelector: { matchLabels: { pod: name } } });
const ns = (name: string) =>
  ({ namespaceSelector: { matchLabels: { ns: name } } });
const where = (key: string, operator: string, ...values: string[]) =>
  ({ matchExpressions: [{ key, operator, values }] });
const notX = { namespaceSelector: where('ns', 'NotIn', 'x') };
const ALL = { podSelector: {} };
const into = (target: object, ...ingress: object[]) =>
  ({ spec: { ...target, policyTypes: ['Ingress'], ingress } });
const outOf = (target: object, ...egress: object[]) =>
  ({ spec: { ...target, policyTypes: ['Egress'], egress } });
const block = (cidr: string, ...except: string[]) =>
  ({ ipBlock: { cidr, except } });
const host = (key: string) => `${model.pod(key).status!.podIP}/32`;
const A = pod('a');
const NAME = 'kubernetes.io/metadata.name';

/** Each row has a title, the policies, and for each port a pattern that matches
 *  the dropped 'from to' pairs. */
const CASES: [string, Policy[], Record<string, RegExp>][] = [
  ['no policy drops nothing', [], { 80: /^$/ }],
  ['default deny for ingress', [into(ALL)], { 80: / x/, '80/UDP': / x/ }],
  ['default deny for both directions',
    [{ spec: { ...ALL, policyTypes: ['Ingress', 'Egress'] } }], { 80: /x/ }],
  ['a Pod selector means the policy\'s namespace',
    [into(A, { from: [pod('b')] })], { 80: /^(?!x\/b).* x\/a/ }],
  ['an allowance for one Pod stands beside a default deny',
    [into(ALL), into(A, { from: [{ ...ALL, namespaceSelector: {} }] })],
    { 80: / x\/[bc]/ }],
  ['an empty namespace selector means all',
    [into(A, { from: [{ namespaceSelector: {} }] })], { 80: /^$/ }],
  ['a namespace selector', [into(A, { from: [ns('y')] })],
    { 80: /^[xz].* x\/a/ }],
  ['expressions for Pods',
    [into(A, { from: [{ podSelector: where('pod', 'In', 'b') }] })],
    { 80: /^(?!x\/b).* x\/a/ }],
  ['two peers: either is enough', [into(A, { from: [notX, pod('b')] })],
    { 80: /x\/c x\/a/ }],
  ['two selectors of one peer: both count',
    [into(A, { from: [{ ...notX, ...pod('b') }] })],
    { 80: /^(?![yz]\/b).* x\/a/ }],
  ['one Pod of another namespace',
    [into(A, { from: [{ ...ns('y'), ...A }] })], { 80: /^(?!y\/a).* x\/a/ }],
  ['an empty Pod selector keeps other namespaces out',
    [into(ALL, { from: [ALL] })], { 80: /^[yz].* x/ }],
  ['a port', [into(A, { from: [ns('y')], ports: [{ port: 81 }] })],
    { 80: / x\/a/, 81: /^[xz].* x\/a/, '81/UDP': / x\/a/ }],
  ['policies add up', [80, 81].map((port) =>
    into(A, { from: [ns('y')], ports: [{ port }] })),
  { 80: /^[xz].* x\/a/, 81: /^[xz].* x\/a/ }],
  ['an empty rule allows all, whatever others say',
    [into(ALL, { ports: [{ port: 80 }] }), into(ALL, {})], { 81: /^$/ }],
  ['a named port for ingress',
    [into(ALL, { ports: [{ port: 'serve-81-tcp' }] })], { 80: / x/, 81: /^$/ }],
  ['a named port for egress',
    [outOf(ALL, { ports: [{ port: 'serve-80-tcp' }] })],
    { 80: /^$/, 81: /^x/ }],
  ['a named port of some Pods for egress',
    [outOf(A, { to: [ns('y')], ports: [{ port: 'serve-80-tcp' }] })],
    { 80: /^x\/a [xz]/, 81: /^x\/a/ }],
  ['a name that no Pod has allows nothing',
    [into(A, { ports: [{ port: 'none' }] })], { 80: / x\/a/ }],
  ['a range of ports', [into(A, { ports: [{ port: 79, endPort: 80 }] })],
    { 80: /^$/, 81: / x\/a/ }],
  ['a protocol without a port', [into(A, { ports: [{ protocol: 'TCP' }] })],
    { 80: /^$/, '80/UDP': / x\/a/ }],
  ['SCTP is not TCP', [into(A, { ports: [{ port: 81, protocol: 'SCTP' }] })],
    { 81: / x\/a/ }],
  ['default deny for egress of one Pod', [outOf(A)], { 80: /^x\/a/ }],
  ['both directions in one policy', [{
    spec: {
      ...A, ingress: [{ from: [pod('b')] }],
      egress: [{ ports: [{ port: 80 }] }],
    },
  }], { 80: /^(?!x\/b).* x\/a/, 81: /^x\/a|^(?!x\/b).* x\/a/ }],
  ['the client\'s policy counts, though the server allows it', [
    outOf(A, { to: [{ ...ns('y'), ...A }] }),
    ...['a', 'b'].map((name) => ({
      namespace: 'y', ...into(pod(name), { from: [{ ...ns('x'), ...A }] }),
    })),
  ], { 80: /^(?!x\/a y\/a)(x\/a|.* y\/[ab])/ }],
  ['the directions do not touch each other', [outOf(A, {}), into(A)],
    { 80: / x\/a/ }],
  ['a block of addresses', [outOf(A, { to: [block(host('y/b'))] })],
    { 80: /^x\/a (?!y\/b)/ }],
  ['a block with an exception',
    [outOf(A, { to: [block('0.0.0.0/0', host('x/b'))] })],
    { 80: /x\/a x\/b/ }],
  ['an exception takes nothing from another policy', [
    outOf(A, { to: [block('10.0.0.0/8', host('x/b'))] }),
    outOf(A, { to: [block(host('x/b'))] }),
  ], { 80: /^$/ }],
  ['a namespace has its name as a label',
    [outOf(A, { to: [{ namespaceSelector: where(NAME, 'NotIn', 'y') }] })],
    { 80: /^x\/a y/ }],
];

function expectDropped(port: string, pattern: RegExp) {
  const [number, protocol] = port.split('/');
  const expected = PODS.flatMap((from) => PODS.filter((to) => to !== from)
    .map((to) => `${from} ${to}`)).filter((pair) => pattern.test(pair));
  assert.deepEqual(model.dropped(Number(number), protocol), expected, port);
}

for (const [name, policies, dropped] of CASES) {
  test(name, () => {
    model.enforce(policies);
    for (const [port, pattern] of Object.entries(dropped)) {
      expectDropped(port, pattern);
    }
  });
}

test('new labels of a client, a namespace or a server count', () => {
  const marked = { matchLabels: { mark: 'set' } };
  model.enforce([
    into(A, { from: [{ podSelector: marked }, { namespaceSelector: marked }] }),
    { namespace: 'z', ...into({ podSelector: marked }) },
  ]);
  expectDropped('80', / x\/a/);
  model.kubectl('label pod b -n x mark=set');
  expectDropped('80', /^(?!x\/b).* x\/a/);
  model.kubectl('label namespace y mark=set');
  expectDropped('80', /^(?!x\/b|y).* x\/a/);
  model.kubectl('label pod c -n z mark=set');
  expectDropped('80', /^(?!x\/b|y).* x\/a| z\/c/);
});
