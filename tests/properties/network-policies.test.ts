// Tests that random NetworkPolicies drop exactly the connections that they
// forbid. The expected result is computed Pod by Pod, independently of the
// simulated packet filter.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import {
  podOf, PODS, PolicyModel, PORTS, PROTOCOLS,
} from '../harness/network-policy-model.ts';
import '../harness/fast-check-seed.ts';

const RUNS = process.env['CLUSTERWRIGHT_LONG'] === '1' ? 1_000 : 40;

interface Selector {
  matchExpressions?: { operator: string; values: string[] }[];
}
interface Peer {
  podSelector?: Selector;
  namespaceSelector?: Selector;
  ipBlock?: { except: string[] };
}
interface Port { protocol?: string; port?: number | string; endPort?: number }
interface Rule { from?: Peer[]; to?: Peer[]; ports?: Port[] }
interface Policy {
  namespace: string;
  spec: {
    podSelector: Selector; policyTypes: string[];
    ingress: Rule[]; egress: Rule[];
  };
}

const model = new PolicyModel();
const some = <T>(fields: { [K in keyof T]: fc.Arbitrary<T[K]> }) =>
  fc.record(fields, { requiredKeys: [] });
const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 2 });

const selector = (key: string, values: string[]) => some({
  matchExpressions: few(fc.record({
    key: fc.constant(key), operator: fc.constantFrom('In', 'NotIn'),
    values: fc.subarray(values, { minLength: 1 }),
  })),
});
const podSelector = selector('pod', ['a', 'b', 'c']);
const namespaceSelector = selector('ns', ['x', 'y', 'z']);
const nodeRange = fc.constantFrom(1, 2, 3).map((at) => `10.244.${at}.0/24`);
const peer: fc.Arbitrary<Peer> = fc.oneof(
  fc.record({ podSelector }), fc.record({ namespaceSelector }),
  fc.record({ podSelector, namespaceSelector }),
  fc.record({
    ipBlock: fc.record({
      cidr: fc.constant('10.244.0.0/16'), except: few(nodeRange),
    }),
  }),
);
const port: fc.Arbitrary<Port> = fc.oneof(
  some({
    protocol: fc.constantFrom(...PROTOCOLS),
    port: fc.constantFrom<number | string>(
      ...PORTS, 'serve-80-tcp', 'serve-81-udp'),
  }),
  fc.constantFrom({ port: 1, endPort: 80 }, { port: 81, endPort: 90 }),
);
const policies: fc.Arbitrary<Policy[]> = fc.array(fc.record({
  namespace: fc.constantFrom('x', 'y'),
  spec: fc.record({
    podSelector,
    policyTypes: fc.subarray(['Ingress', 'Egress'], { minLength: 1 }),
    ingress: few(some({ from: few(peer), ports: few(port) })),
    egress: few(some({ to: few(peer), ports: few(port) })),
  }),
}), { minLength: 1, maxLength: 3 });

function selects({ matchExpressions = [] }: Selector = {}, value = '') {
  return matchExpressions.every(({ operator, values }) =>
    values.includes(value) === (operator === 'In'));
}

function isPeer(given: Peer, own: string | undefined, key: string) {
  const [namespace, name] = key.split('/');
  if (given.ipBlock) {
    const range = model.pod(key).status!.podIP!.replace(/\d+$/, '0/24');
    return !given.ipBlock.except.includes(range);
  }
  return selects(given.podSelector, name) && (given.namespaceSelector
    ? selects(given.namespaceSelector, namespace) : namespace === own);
}

function isPort(given: Port, number: number, protocol: string) {
  const { port: first = number, endPort = Number(first) } = given;
  return (given.protocol ?? 'TCP') === protocol && (typeof first === 'string'
    ? first === `serve-${number}-${protocol.toLowerCase()}`
    : first <= number && number <= endPort);
}

function passes(
  all: Policy[], type: string, own: string, other: string,
  number: number, protocol: string,
) {
  const [namespace, name] = own.split('/');
  const anyOf = <T>(list: T[] = [], holds: (each: T) => boolean) =>
    list.length === 0 || list.some(holds);
  return anyOf(all.filter((policy) => policy.namespace === namespace
    && policy.spec.policyTypes.includes(type)
    && selects(policy.spec.podSelector, name)), ({ spec }) =>
    (type === 'Egress' ? spec.egress : spec.ingress).some((rule) =>
      anyOf(rule.from ?? rule.to, (each) => isPeer(each, namespace, other))
        && anyOf(rule.ports, (each) => isPort(each, number, protocol))));
}

test('a connection passes exactly if both of its ends allow it', () => {
  fc.assert(fc.property(policies, fc.constantFrom(...PORTS),
    fc.constantFrom(...PROTOCOLS), (all, number, protocol) => {
      model.enforce(all);
      const expected = PODS.flatMap((from) => PODS.filter((to) => to !== from
        && !(passes(all, 'Egress', from, to, number, protocol)
          && passes(all, 'Ingress', to, from, number, protocol)))
        .map((to) => `${from} ${to}`));
      assert.deepEqual(model.dropped(number, protocol), expected);
    }), { numRuns: RUNS });
});

test('a new Pod is isolated from its first instant, even if unheard of', () => {
  const { cluster } = model;
  model.enforce([{ spec: { podSelector: {}, policyTypes: ['Egress'] } }]);
  const host = model.pod('y/a').status!.podIP;
  let count = 0;
  fc.assert(fc.property(fc.constantFrom(0, 300, 2_000), (delayMs) => {
    const key = `x/new-${count += 1}`;
    const mends = cluster.nodes.map((node) => cluster.interfere({
      method: 'pods.watch', of: `network-policy/${node}`, what: 'delay',
      ms: [delayMs, delayMs],
    }));
    const from = cluster.journal.length;
    const users = { traffic: key, fromPod: key, host, timeoutMs: 20 };
    cluster.tell('traffic', { ...users, rate: 50 });
    model.apply([podOf(key)]);
    cluster.run('3s');
    cluster.tell('traffic', { ...users, rate: 0 });
    for (const mend of mends) mend();
    const ends = [...cluster.journal.entries(from)].flatMap((entry) =>
      (entry.kind === 'routed' ? entry.hops.at(-1)!.hop : []));
    assert.deepEqual([...new Set(ends)].sort(), ['gives up', 'policy']);
  }), { numRuns: 4 });
});
