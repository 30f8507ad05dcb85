// Answers DNS queries for cluster names. All records are derived from Services
// and EndpointSlices, so names never have to be registered.
// Upstream: CoreDNS's kubernetes plugin, which implements version 1.1.0 of the
// kubernetes/dns specification. Unlike upstream, this supports only IPv4 and
// has no NS records.

import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { isEndpointReady, serviceOf }
  from '../../machinery/api/endpoint-slice.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { CLUSTER_DOMAIN, isWithin, SERVFAIL, withoutDot }
  from '../../machinery/dns/message.ts';
import type { DnsRecord, Question, Reply }
  from '../../machinery/dns/message.ts';
import { isAddress } from '../../machinery/packets/address-range.ts';

type Slice = discoveryv1.EndpointSlice;

/** The Services, EndpointSlices and namespaces in the DNS server's watch
 *  caches. */
export interface Zone {
  service(key: Key): v1.Service | undefined;
  services(): readonly v1.Service[];
  /** Returns the EndpointSlices of one Service, or of all Services. */
  slices(service?: Key): readonly Slice[];
  hasNamespace(name: string): boolean;
  /** Time of the last change, in seconds since 1970. */
  readonly serial: number;
}

/** A DNS record without its TTL. `name` defaults to the name that was
 *  queried. */
export type RecordData = Pick<DnsRecord, 'type' | 'data'>
  & { readonly name?: string };
/** All records of a name, of any type. An empty list means that the name exists
 *  but has no records, which differs from NXDOMAIN. */
export type NameRecords = readonly RecordData[] | 'NXDOMAIN';
/** Finds the records of a name that ends with SERVICE.NAMESPACE.svc and the
 *  cluster domain. 'SERVFAIL' means that a learner's implementation failed. */
export type FindService =
  (question: Question, zone: Zone) => NameRecords | 'SERVFAIL';

export interface AnswerOptions {
  readonly ttl: number;
  /** Whether names such as 10-0-0-1.default.pod.cluster.local resolve to the IP
   *  address that they spell. */
  readonly hasPodNames: boolean;
}

/** An IP address paired with one of its ports. */
interface Host {
  /** The fully qualified name of the Service, or of one of its endpoints. */
  readonly name: string;
  readonly address: string;
  readonly port: discoveryv1.EndpointPort | undefined;
}

const VERSION = '"1.1.0"';
const VERSION_TTL = 28_800;
const SOA_TTL_MAX = 300;
const REVERSE = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\.in-addr\.arpa$/i;

/** Answers a DNS query, or returns undefined if the name is outside the
 *  cluster's zone. For an alias, the reply has only the CNAME record. The DNS
 *  server resolves the target afterward. */
export function answer(
  question: Question,
  zone: Zone,
  options: AnswerOptions,
  ofService: FindService = findService,
): Reply | undefined {
  const { name, type } = question;
  const found = isWithin(CLUSTER_DOMAIN, name)
    ? find(question, zone, options, ofService) : findReverse(question, zone);
  if (found === undefined) return undefined;
  if (found === 'SERVFAIL') return SERVFAIL;
  const records = (found === 'NXDOMAIN' ? [] : found).map((data): DnsRecord =>
    ({ name, ...data, ttl: data.type === 'TXT' ? VERSION_TTL : options.ttl }));
  const answers = records.filter((each) =>
    each.type === type || each.type === 'CNAME');
  const denial = {
    name: CLUSTER_DOMAIN, ...soaOf(zone, options),
    ttl: Math.min(options.ttl, SOA_TTL_MAX),
  };
  return {
    code: found === 'NXDOMAIN' ? found : 'NOERROR', answers,
    authority: answers.length === 0 ? [denial] : [],
    additional: answers.some((each) => each.type === 'SRV')
      ? records.filter((each) => each.type === 'A') : [],
    isAuthoritative: true,
  };
}

/** Returns the DNS labels that precede the cluster domain, in reverse order,
 *  such as ['svc', 'default', 'web']. */
export function labelsOf(name: string): readonly string[] {
  return name.toLowerCase().split('.').reverse()
    .slice(CLUSTER_DOMAIN.split('.').length);
}

function find(
  question: Question,
  zone: Zone,
  options: AnswerOptions,
  ofService: FindService,
): ReturnType<FindService> {
  const [kind, namespace, name, ...more] = labelsOf(question.name);
  if (kind === undefined) return [soaOf(zone, options)];
  if (kind === 'dns-version' && namespace === undefined) {
    return [{ type: 'TXT', data: VERSION }];
  }
  if (kind !== 'svc' && kind !== 'pod') return 'NXDOMAIN';
  if (namespace === undefined) return [];
  if (kind === 'svc' && name !== undefined) return ofService(question, zone);
  if (!zone.hasNamespace(namespace)) return 'NXDOMAIN';
  if (name === undefined) return [];
  // Like `pods insecure` in CoreDNS, this does not check that the Pod exists.
  const data = name.replaceAll('-', '.');
  return options.hasPodNames && more.length === 0 && isAddress(data)
    ? [{ type: 'A', data }] : 'NXDOMAIN';
}

// #region service
function findService({ name, type }: Question, zone: Zone): NameRecords {
  const [, namespace, own, ...before] = labelsOf(name);
  const service = zone.service(`${namespace}/${own}`);
  if (service === undefined || before.length > 2) return 'NXDOMAIN';
  const { clusterIP, externalName = '' } = service.spec;
  if (service.spec.type === 'ExternalName') {
    return before.length > 0 ? 'NXDOMAIN'
      : [{ type: 'CNAME', data: `${withoutDot(externalName)}.` }];
  }
  // One DNS label before the Service's name selects an endpoint. Two labels
  // select a port, as in _http._tcp.
  const hosts = clusterIP === 'None' || before.length === 1
    ? zone.slices(keyOf(service)).flatMap(readyHostsOf)
    : virtualHostsOf(service);
  const meant = hosts.filter((host) => isMeant(host, before));
  if (meant.length === 0) return 'NXDOMAIN';
  return type === 'SRV' ? portRecords(meant) : addressRecords(meant);
}
// #endregion service

function isMeant({ name, port }: Host, before: readonly string[]): boolean {
  const [first, second] = before;
  if (first === undefined) return true;
  if (second === undefined) return name.startsWith(`${first}.`);
  const { name: called = '', protocol = 'TCP' } = port ?? {};
  return called !== '' && second === `_${called}`
    && first === `_${protocol.toLowerCase()}`;
}

function virtualHostsOf(service: v1.Service): readonly Host[] {
  const { clusterIP: address = '', ports } = service.spec;
  return withPorts(nameOf(keyOf(service)), address, ports);
}

function readyHostsOf(slice: Slice): readonly Host[] {
  const service = serviceOf(slice);
  if (service === undefined || slice.addressType !== 'IPv4') return [];
  return (slice.endpoints ?? [])
    .filter(isEndpointReady)
    .flatMap(({ addresses, hostname }) => addresses.flatMap((address) =>
      withPorts(`${hostname ?? address.replaceAll('.', '-')}.${
        nameOf(service)}`, address, slice.ports)));
}

function withPorts(
  name: string,
  address: string,
  ports: readonly discoveryv1.EndpointPort[] | undefined,
): readonly Host[] {
  // An EndpointSlice without ports is stored with `ports: null`.
  return (ports?.length ? ports : [undefined])
    .map((port) => ({ name, address, port }));
}

function addressRecords(hosts: readonly Host[]): readonly RecordData[] {
  return once(hosts.map(({ address }) => ({ type: 'A', data: address })));
}

/** Builds SRV records, splitting a total weight of 100 evenly among the
 *  hosts. */
function portRecords(hosts: readonly Host[]): readonly RecordData[] {
  const weight = Math.max(1, Math.floor(100 / hosts.length));
  return once(hosts.flatMap(({ name, address, port }): RecordData[] =>
    (port?.port === undefined ? [] : [
      { type: 'SRV', data: `0 ${weight} ${port.port} ${name}.` },
      { name, type: 'A', data: address },
    ])));
}

/** Answers a reverse (PTR) lookup. Returns undefined if the address belongs to
 *  no Service or ready endpoint. */
function findReverse(
  { name, type }: Question, zone: Zone,
): NameRecords | undefined {
  const ip = REVERSE.exec(name)?.slice(1).reverse().join('.');
  if (ip === undefined || type !== 'PTR') return undefined;
  const hosts = [
    ...zone.services().flatMap(virtualHostsOf),
    ...zone.slices().flatMap(readyHostsOf),
  ].filter(({ address }) => address === ip);
  return hosts.length === 0 ? undefined
    : once(hosts.map((host) => ({ type, data: `${host.name}.` })));
}

function soaOf({ serial }: Zone, { ttl }: AnswerOptions): RecordData {
  return {
    type: 'SOA',
    data: `ns.dns.${CLUSTER_DOMAIN}. hostmaster.${CLUSTER_DOMAIN}. ${
      serial} 7200 1800 86400 ${ttl}`,
  };
}

function nameOf(service: Key): string {
  return `${service.split('/').reverse().join('.')}.svc.${CLUSTER_DOMAIN}`;
}

/** Removes duplicate records. An endpoint can briefly be in two
 *  EndpointSlices. */
function once(records: readonly RecordData[]): readonly RecordData[] {
  return [...new Map(records.map((each) =>
    [`${each.name} ${each.data}`, each])).values()];
}
