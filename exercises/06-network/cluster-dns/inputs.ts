// Test case inputs for `answer`. Each input is a small cluster with one
// Service, `db`, in one of several variations. It is queried for names that
// exist and for names that are slightly wrong.

import type { discoveryv1, v1 } from '#engine';
import { combinations, deepFreeze } from '#kit';
import type { Question } from './contract.ts';
import { SUFFIX } from './messages.ts';

type Endpoint = discoveryv1.Endpoint;
type Port = discoveryv1.EndpointPort;

interface SliceDraft {
  /** The Service that the slice's label names. If this field is absent, the
   *  slice has no labels. */
  readonly of?: string | undefined;
  readonly namespace?: string;
  readonly addressType?: string;
  readonly endpoints?: readonly Endpoint[] | null;
  /** The EndpointSlice's ports. Defaults to the target ports of the test
   *  Service `db`. */
  readonly ports?: readonly Port[] | null;
}

interface Draft {
  readonly namespace: string;
  /** The spec of the test Service `db`, or undefined if it was deleted. */
  readonly spec: Partial<v1.Service['spec']> | undefined;
  /** The Service's ports. Each target port is 1000 higher. */
  readonly ports: readonly Port[];
  readonly endpoints: readonly Endpoint[] | null;
  readonly hasSlice: boolean;
  /** EndpointSlices and Services to add to the test cluster, listed before
   *  those of the Service under test, `db`. */
  readonly slices: readonly SliceDraft[];
  readonly others: readonly (readonly [name: string, namespace?: string])[];
}

/** A variation of the cluster, with its description for messages. */
type Change = readonly [string, (draft: Draft) => Partial<Draft>];

const SQL: Port = { name: 'sql', protocol: 'TCP', port: 5432 };
const STATS: Port = { name: 'stats', protocol: 'UDP', port: 8125 };
const READY = { ready: true, serving: true, terminating: false };
const UNREADY = { ready: false, serving: false, terminating: false };
const DRAINING = { ready: false, serving: true, terminating: true };

function endpoint(
  last: number, hostname?: string, conditions: Endpoint['conditions'] = READY,
): Endpoint {
  return {
    addresses: [`10.244.1.${last}`], conditions, nodeName: 'node-1',
    targetRef: { kind: 'Pod', name: `pod-${last}` },
    ...hostname === undefined ? {} : { hostname },
  };
}

const PLAIN: Draft = {
  namespace: 'shop', spec: undefined, ports: [SQL], hasSlice: true,
  endpoints: [endpoint(2, 'db-0')], slices: [], others: [],
};

const clusterIP = '10.96.0.7';
const KINDS: readonly (readonly [string, Draft['spec']])[] = [
  [`has the cluster IP ${clusterIP}`, { type: 'ClusterIP', clusterIP }],
  ['is headless', { type: 'ClusterIP', clusterIP: 'None' }],
  ['is an ExternalName for db.example.com',
    { type: 'ExternalName', externalName: 'db.example.com' }],
  ['is an ExternalName for db.island.svc.cluster.local',
    { type: 'ExternalName', externalName: 'db.island.svc.cluster.local' }],
  [`is a NodePort at ${clusterIP}`, { type: 'NodePort', clusterIP }],
  [`is a LoadBalancer at ${clusterIP}, with an external IP`,
    { type: 'LoadBalancer', clusterIP, externalIPs: ['203.0.113.9'] }],
  [`has the cluster IP ${clusterIP}, and an externalName from its former type`,
    { type: 'ClusterIP', clusterIP, externalName: 'db.example.com' }],
];

function setEndpoint(description: string, only: Endpoint): Change {
  const endpoints = [only];
  return [description, () => ({ endpoints })];
}

function addEndpoint(description: string, one: Endpoint): Change {
  return [`10.244.1.3 ${description}`, ({ endpoints }) =>
    ({ endpoints: [...endpoints ?? [], one] })];
}

function slice(description: string, more: SliceDraft): Change {
  const endpoints = [endpoint(4, 'db-4')];
  return [description, () => ({ slices: [{ of: 'db', endpoints, ...more }] })];
}

/** Variations of the test cluster around the Service `db`, in groups. A test
 *  case uses at most one from each group. */
const CHANGES: readonly (readonly Change[])[] = [[
  setEndpoint('db-0 is not ready', endpoint(2, 'db-0', UNREADY)),
  setEndpoint('db-0 is terminating, and serves', endpoint(2, 'db-0', DRAINING)),
  setEndpoint('db-0 has lost its hostname', endpoint(2)),
  ['its slice has null for endpoints', () => ({ endpoints: null })],
  ['that slice is gone', () => ({ hasSlice: false })],
  ['it has publishNotReadyAddresses, but the slice has db-0 as not ready',
    ({ spec }) => ({
      spec: { ...spec, publishNotReadyAddresses: true },
      endpoints: [endpoint(2, 'db-0', UNREADY)],
    })],
], [
  addEndpoint('is db-1', endpoint(3, 'db-1')),
  addEndpoint('has no hostname', endpoint(3)),
  addEndpoint('is db-1, and not ready', endpoint(3, 'db-1', UNREADY)),
  addEndpoint('is db-1, without conditions', endpoint(3, 'db-1', {})),
  addEndpoint('is db-1, ready though terminating and not serving',
    endpoint(3, 'db-1', { ready: true, serving: false, terminating: true })),
  addEndpoint('is called db-0, too', endpoint(3, 'db-0')),
  addEndpoint('is db-10', endpoint(3, 'db-10')),
  addEndpoint('has the hostname 10-244-1-2', endpoint(3, '10-244-1-2')),
], [
  slice('a second slice has db-4', {}),
  slice('a second slice has db-0, too', { endpoints: [endpoint(2, 'db-0')] }),
  slice('a second slice has db-0 as not ready',
    { endpoints: [endpoint(2, 'db-0', UNREADY)] }),
  slice('a second slice has db-4, with sql at 7000',
    { ports: [{ ...SQL, port: 7000 }] }),
  slice('a second slice has db-0, too, with sql at 7000',
    { endpoints: [endpoint(2, 'db-0')], ports: [{ ...SQL, port: 7000 }] }),
  slice('a second slice has db-4, and null for ports', { ports: null }),
  slice('a second slice is of IPv6', {
    addressType: 'IPv6',
    endpoints: [{ ...endpoint(2, 'db-0'), addresses: ['fd00::2'] }],
  }),
  slice('a second slice is of FQDN', {
    addressType: 'FQDN',
    endpoints: [{ ...endpoint(4, 'db-4'), addresses: ['db.example.com'] }],
  }),
  slice('a slice of db-2 has db-4', { of: 'db-2' }),
  slice('a slice in island has db-4', { namespace: 'island' }),
  slice('a slice without labels has db-4', { of: undefined }),
], [
  ['the Service and its first slice give the port no name', () =>
    ({ ports: [{ protocol: 'TCP', port: 5432 }] })],
  ['its protocol is SCTP instead', () =>
    ({ ports: [{ ...SQL, protocol: 'SCTP' }] })],
  ['a port stats is 8125/UDP', () => ({ ports: [STATS, SQL] })],
  ['a port sql-ro is 5433/TCP', () =>
    ({ ports: [SQL, { ...SQL, name: 'sql-ro', port: 5433 }] })],
  ['if headless, it has no ports at all', ({ spec, ports }) =>
    ({ ports: spec?.clusterIP === 'None' ? [] : ports })],
], [
  ['island has a db, too', () => ({ others: [['db', 'island']] })],
  ['default has a db, too', () => ({ others: [['db', 'default']] })],
  ['there is a db-2', () => ({ others: [['db-2']] })],
  ['there is a Service b', () => ({ others: [['b']] })],
  ['the Service is gone, and its slices are not', () => ({ spec: undefined })],
  ['its namespace is called svc', () => ({ namespace: 'svc' })],
]];

export interface Objects {
  readonly services: readonly v1.Service[];
  readonly slices: readonly discoveryv1.EndpointSlice[];
}

/** Builds a Service with the fields that a real cluster would fill in. Correct
 *  code may read them, and wrong code may mistake them for the address or
 *  port. */
function serviceOf(
  metadata: object, spec: NonNullable<Draft['spec']>, ports: readonly Port[],
): unknown {
  const isBalanced = spec.type === 'LoadBalancer';
  const hasNodePorts = isBalanced || spec.type === 'NodePort';
  const filled = ports.map((port, i) => ({
    ...port, targetPort: port.port! + 1_000,
    ...hasNodePorts && { nodePort: 30_432 + i },
  }));
  return {
    apiVersion: 'v1', kind: 'Service', metadata,
    spec: {
      ...spec, ...filled.length > 0 && { ports: filled },
      ...spec.clusterIP !== undefined && {
        clusterIPs: [spec.clusterIP], ipFamilies: ['IPv4'],
        ipFamilyPolicy: 'SingleStack',
      },
    },
    status: {
      loadBalancer: isBalanced ? { ingress: [{ ip: '203.0.113.10' }] } : {},
    },
  };
}

/** Builds the cluster's objects. Each gets a unique resourceVersion derived
 *  from `serial`, because correct code may cache by version. */
function objectsOf(draft: Draft, serial: number): Objects {
  const { namespace, spec, ports, endpoints, hasSlice } = draft;
  let count = serial * 10;
  const meta = (name: string, home = namespace): object => {
    count += 1;
    return {
      name, namespace: home, uid: `uid-${count}`, resourceVersion: `${count}`,
    };
  };
  const podPorts = ports.length === 0 ? null : ports.map((port) =>
    ({ name: '', ...port, port: port.port! + 1_000 }));
  const slices: readonly SliceDraft[] =
    [...draft.slices, ...hasSlice ? [{ of: 'db', endpoints }] : []];
  return {
    services: [
      ...draft.others.map(([name, home]) => serviceOf(meta(name, home),
        { type: 'ClusterIP', clusterIP: '10.96.0.8' }, ports)),
      ...spec === undefined ? [] : [serviceOf(meta('db'), spec, ports)],
    ],
    slices: slices.map(({ of, namespace: home, ...rest }, i) => ({
      apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice',
      metadata: {
        ...meta(`db-x7k${i}p`, home),
        ...of && { labels: { 'kubernetes.io/service-name': of } },
      },
      addressType: 'IPv4', ports: podPorts, ...rest,
    })),
  } as unknown as Objects;
}

export interface Arguments extends Objects {
  readonly question: Question;
}

export interface Case extends Arguments {
  /** Describes the cluster for a message. */
  readonly description: string;
  /** The query's role among the queries for one name. 'first' asks for the
   *  record type that the name normally has. 'type' repeats the query with
   *  another record type, and 'case' repeats it in uppercase. */
  readonly role: 'first' | 'type' | 'case';
  /** The first query for this name, which came `offset` cases earlier. */
  readonly first: Question;
  readonly offset: number;
}

/** DNS labels to put before the name of the test Service `db`. The resulting
 *  names are queried in every test cluster. */
const USUAL = [
  '', 'db-0.', 'db-1.', 'db-4.', '10-244-1-3.', '_sql._tcp.', '_stats._udp.',
];
/** Less common DNS labels to put before the test Service's name. To limit the
 *  number of test cases, only the simpler clusters are queried for them. */
const UNUSUAL = [
  '10-244-1-2.', 'pod-2.', 'db.', '_tcp.', '_sql.', '_sql._udp.', '_._tcp.',
  '_stats._tcp.', '_sql-ro._tcp.', '_undefined._tcp.', '_5432._tcp.',
  'sql.tcp.', 'xsql.xtcp.', '_tcp._sql.', 'x.db-0.', 'db-0.x.',
  'x._sql._tcp.', '_sql._tcp.db-0.', '_sql._sctp.',
  // Names that differ from a valid one by a typo in a single DNS label.
  'db-01.', 'xdb-0.', '10-244-1-23.', 'sql._tcp.', 'xsql._tcp.', '_sql.tcp.',
  '_sql.xtcp.', '_sq._tcp.', '_sql._tcpx.',
];
const TYPES = ['A', 'AAAA', 'SRV', 'CNAME', 'TXT'];
/** The first this many Service types in `KINDS` (ClusterIP and headless) are
 *  tested with two cluster variations at once, the rest with one. */
const MAIN_KINDS = 2;

/** Yields the inputs in a fixed order, clusters with fewer variations first. */
export function* inputs(): Generator<Case> {
  let serial = 0;
  for (const changes of combinations(CHANGES, 2)) {
    for (const [i, [kind, spec]] of KINDS.entries()) {
      const most = i < MAIN_KINDS ? 2 : 1;
      if (changes.length > most) continue;
      const isSmall = changes.length < most;
      const draft = changes.reduce((made: Draft, [, change]) =>
        ({ ...made, ...change(made) }), { ...PLAIN, spec });
      const description = [
        `db ${kind}, with the port sql 5432/TCP and a slice with db-0 at `
          + '10.244.1.2:6432', ...changes.map(([text]) => text),
      ].join('; ');
      serial += 1;
      const objects = deepFreeze(objectsOf(draft, serial));
      for (const [name, isDeep] of namesIn(draft, isSmall)) {
        const queries = [...queriesFor(name + SUFFIX, isDeep)];
        const [first] = queries[0]!;
        for (const [offset, [question, role]] of queries.entries()) {
          yield { ...objects, question, description, role, first, offset };
        }
      }
    }
  }
}

/** Returns each name to query, and whether to try all record types and
 *  uppercase for it. */
function namesIn(
  { namespace }: Draft, isSmall: boolean,
): readonly (readonly [string, boolean])[] {
  const db = `db.${namespace}`;
  const usual = [...USUAL.map((labels) => labels + db), 'db.island'];
  const odd = [
    ...UNUSUAL.map((labels) => labels + db), `db-2.${namespace}`,
    `d.${namespace}`, `${namespace}.db`, `${db}.default`, 'db.default',
    'db-0.db.island', '_sql._tcp.db.island', `x${db}`,
  ];
  return [
    ...usual.map((name) => [name, isSmall] as const),
    ...isSmall ? odd.map((name) => [name, false] as const) : [],
  ];
}

function* queriesFor(
  name: string, isDeep: boolean,
): Generator<readonly [Question, Case['role']]> {
  const isOfPort = name.split('.').length > 6;
  const type = isOfPort ? 'SRV' : 'A';
  yield [{ name, type }, 'first'];
  const others = isDeep ? TYPES : isOfPort ? ['A'] : [];
  for (const other of others.filter((each) => each !== type)) {
    yield [{ name, type: other }, 'type'];
  }
  if (isDeep) yield [{ name: name.toUpperCase(), type }, 'case'];
}
