// Tests cluster DNS records against the kubernetes/dns specification, and
// against CoreDNS's behavior where the specification is silent.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answer } from '../../../../engine/addons/dns/answer.ts';
import type { Zone } from '../../../../engine/addons/dns/answer.ts';
import { COREFILE, readCorefile }
  from '../../../../engine/addons/dns/corefile.ts';
import type { discoveryv1, v1 } from '../../../../engine/realm.ts';
import { serviceOf } from '../../../../engine/machinery/api/endpoint-slice.ts';
import { keyOf } from '../../../../engine/machinery/api/key.ts';
import type { RecordType } from '../../../../engine/machinery/dns/message.ts';

function service(name: string, spec: object): v1.Service {
  return { metadata: { name, namespace: 'shop' }, spec } as v1.Service;
}

function slice(of: string, endpoints: object[]): discoveryv1.EndpointSlice {
  const labels = { 'kubernetes.io/service-name': of };
  return {
    metadata: { namespace: 'shop', labels }, addressType: 'IPv4', endpoints,
    ports: [{ name: 'sql', protocol: 'TCP', port: 5432 }],
  } as unknown as discoveryv1.EndpointSlice;
}

const SERVICES = [
  service('web', {
    clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80 }],
  }),
  service('plain', { clusterIP: '10.96.0.8', ports: [{ port: 80 }] }),
  service('db', { clusterIP: 'None', ports: [{ name: 'sql', port: 1 }] }),
  service('empty', { clusterIP: 'None' }),
  service('far', { type: 'ExternalName', externalName: 'example.com' }),
];
const FIRST = { addresses: ['10.244.1.2'], hostname: 'db-0', conditions: {} };
const SLICES = [
  slice('db', [FIRST, { addresses: ['10.244.1.3'], conditions: {} }]),
  slice('db', [FIRST, {
    addresses: ['10.244.1.4'], hostname: 'db-2', conditions: { ready: false },
  }]),
];
const ZONE: Zone = {
  service: (key) => SERVICES.find((each) => keyOf(each) === key),
  services: () => SERVICES,
  slices: (key) => SLICES.filter((each) => !key || serviceOf(each) === key),
  hasNamespace: (name) => name === 'shop',
  serial: 7,
};
const OPTIONS = { ttl: 30, hasPodNames: true };
const SVC = 'shop.svc.cluster.local';

const CASES: readonly (readonly [RecordType, string, string | undefined])[] = [
  ['A', `web.${SVC}`, '10.96.0.7'],
  ['A', 'WEB.Shop.svc.Cluster.LOCAL', '10.96.0.7'],
  ['AAAA', `web.${SVC}`, 'NOERROR'],
  ['AAAA', `none.${SVC}`, 'NXDOMAIN'],
  ['A', `db.${SVC}`, '10.244.1.2, 10.244.1.3'],
  ['A', `db-0.db.${SVC}`, '10.244.1.2'],
  ['A', `10-244-1-3.db.${SVC}`, '10.244.1.3'],
  ['A', `10-244-1-2.db.${SVC}`, 'NXDOMAIN'],
  ['A', `db-2.db.${SVC}`, 'NXDOMAIN'],
  ['A', `a.b.db-0.db.${SVC}`, 'NXDOMAIN'],
  ['A', `empty.${SVC}`, 'NXDOMAIN'],
  ['SRV', `_http._tcp.web.${SVC}`, `0 100 80 web.${SVC}.`],
  ['SRV', `_http._udp.web.${SVC}`, 'NXDOMAIN'],
  ['SRV', `_._tcp.plain.${SVC}`, 'NXDOMAIN'],
  ['SRV', `plain.${SVC}`, `0 100 80 plain.${SVC}.`],
  ['SRV', `_sql._tcp.db.${SVC}`,
    `0 33 5432 db-0.db.${SVC}., 0 33 5432 10-244-1-3.db.${SVC}.`],
  ['A', `far.${SVC}`, 'example.com.'],
  ['A', `x.far.${SVC}`, 'NXDOMAIN'],
  ['A', SVC, 'NOERROR'],
  ['A', 'other.svc.cluster.local', 'NXDOMAIN'],
  ['A', '1-2-3-4.shop.pod.cluster.local', '1.2.3.4'],
  ['A', '1-2-3-400.shop.pod.cluster.local', 'NXDOMAIN'],
  ['A', '1-2-3-4.other.pod.cluster.local', 'NXDOMAIN'],
  ['TXT', 'dns-version.cluster.local', '"1.1.0"'],
  ['PTR', '7.0.96.10.in-addr.arpa', `web.${SVC}.`],
  ['PTR', '2.1.244.10.in-addr.arpa', `db-0.db.${SVC}.`],
  ['PTR', '4.1.244.10.in-addr.arpa', undefined],
  ['A', 'notcluster.local', undefined],
];

for (const [type, name, expected] of CASES) {
  test(`${type} of ${name} is ${expected ?? 'left to others'}`, () => {
    const reply = answer({ name, type }, ZONE, OPTIONS);
    const data = reply?.answers.map((record) => record.data).join(', ');
    assert.equal(data || reply?.code, expected);
    const denials = reply?.authority.map((each) => `${each.type} ${each.ttl}`);
    assert.deepEqual(denials, reply && (data ? [] : ['SOA 30']));
  });
}

test('an answer repeats the name in the case in which it was asked', () => {
  const name = `Web.${SVC}`;
  assert.deepEqual(answer({ name, type: 'A' }, ZONE, OPTIONS)?.answers,
    [{ name, type: 'A', ttl: 30, data: '10.96.0.7' }]);
});

test("kubeadm's Corefile keeps the cluster's names out of the cache", () => {
  const own = ['cluster.local'];
  assert.deepEqual(readCorefile(COREFILE), {
    logs: false, forwards: true, shuffles: true, kubernetes: OPTIONS,
    cache: { ttlMax: 30, noSuccess: own, noDenial: own },
  });
  for (const text of ['', '}', '.:53 {\n', `${COREFILE}}\nlog`]) {
    assert.equal(readCorefile(text), undefined);
  }
});
