// A minimal simulated internet for clusters that run DNS Pods: a DNS server
// that knows example.com, .net and .org, and the one web page that they serve.
// Upstream: the resolver of the nodes' network. Here, the addresses come from
// the ranges that RFC 5737 and RFC 3849 reserve for documentation.

import type { Process } from '../../kernel/process.ts';
import type { ServerContext } from '../../machinery/contract/component.ts';
import { DNS_PORT, isWithin, NODE_DNS, reverseName }
  from '../../machinery/dns/message.ts';
import type { DnsRecord, Query, Question, Reply, Response }
  from '../../machinery/dns/message.ts';
import { routeTo } from '../../machinery/packets/addresses.ts';
import type { Delivery, Packet, PacketMessage }
  from '../../machinery/packets/packet.ts';

/** The addresses of the simulated DNS server: the nodes' resolver, plus two
 *  public ones that tutorials use. All exist only in the simulated network. */
const SERVERS = [NODE_DNS, '8.8.8.8', '1.1.1.1'];
const SITE = '198.51.100.10';
const DOMAINS = ['example.com', 'example.net', 'example.org'];
const TTL = 300;
const PAGE = '<!doctype html>\n<title>Example Domain</title>\n';

const RECORDS: readonly DnsRecord[] = [
  ...DOMAINS.flatMap((domain) => [domain, `www.${domain}`])
    .flatMap((name): DnsRecord[] => [
      { name, type: 'A', ttl: TTL, data: SITE },
      { name, type: 'AAAA', ttl: TTL, data: '2001:db8::10' },
    ]),
  { name: reverseName(SITE), type: 'PTR', ttl: TTL, data: 'example.com.' },
];

/** The simulated network addresses on which this component listens. */
export const INTERNET_ROUTES = [...SERVERS, SITE].map(routeTo);

export function internet({ network }: ServerContext): void {
  for (const route of INTERNET_ROUTES) {
    network.listen(route, function* (message): Process<Delivery> {
      yield* [];
      return deliver((message as PacketMessage).packet);
    });
  }
}

function deliver({ ip, port, http, data }: Packet): Delivery {
  const isOpen = ip === SITE ? port === 80 || port === 443 : port === DNS_PORT;
  const outcome = isOpen ? 'ok' : 'refused';
  const arrives = { hop: 'arrives', node: ip, ip, port, outcome } as const;
  if (!isOpen) return { outcome, hops: [arrives] };
  if (ip === SITE && http !== undefined) {
    const status = 200;
    return { outcome, status, body: PAGE, hops: [{ ...arrives, status }] };
  }
  const { questions = [] } = (data ?? {}) as Partial<Query>;
  const response: Response = { replies: questions.map(reply), settlesInMs: 0 };
  return { outcome, data: response, hops: [arrives] };
}

function reply({ name, type }: Question): Reply {
  const known = RECORDS.filter((each) => each.name === name.toLowerCase());
  const answers = known.filter((each) => each.type === type);
  const soa: DnsRecord = {
    name: DOMAINS.find((domain) => isWithin(domain, name)) ?? '', type: 'SOA',
    ttl: TTL, data: `ns.example.com. noc.example.com. 1 7200 3600 86400 ${TTL}`,
  };
  return {
    code: known.length > 0 ? 'NOERROR' : 'NXDOMAIN', answers,
    authority: answers.length > 0 ? [] : [soa], additional: [],
    isAuthoritative: false,
  };
}
