// The DNS lookup commands nslookup, host and getent.
// Upstream: busybox, BIND's tools and glibc. Unlike upstream, all three
// commands take their timeouts and retries from resolv.conf. The comment on
// `nslookup` below lists another difference.

import type { Process } from '../../../kernel/process.ts';
import { addressesIn, DNS_PORT, RECORD_TYPES, reverseName, withoutDot }
  from '../../../machinery/dns/message.ts';
import type { DnsRecord, RecordType } from '../../../machinery/dns/message.ts';
import { isAddress } from '../../../machinery/packets/address-range.ts';
import { hasAnswer, hostsOf } from '../network/resolver.ts';
import type { Exchange, DnsLookup } from '../network/resolver.ts';
import type { Streams } from '../program.ts';
import type { Command } from '../shell/commands.ts';
import type { Shell } from '../shell/shell.ts';
import { optionsOf, valueOf } from './getopt.ts';

export const UNREACHED =
  ';; connection timed out; no servers could be reached\n';
const BOTH: readonly RecordType[] = ['A', 'AAAA'];
const TRIES_MAX = 10;

/** For each record type, the words that the `nslookup` and `host` commands
 *  print between a record's name and its value. */
const WORDS: Readonly<Record<RecordType, readonly [string, string]>> = {
  A: ['', 'has address'],
  AAAA: ['', 'has IPv6 address'],
  CNAME: ['canonical name', 'is an alias for'],
  MX: ['mail exchanger', 'mail is handled by'],
  NS: ['nameserver', 'name server'],
  PTR: ['name', 'domain name pointer'],
  SOA: ['origin', 'has SOA record'],
  SRV: ['service', 'has SRV record'],
  TXT: ['text', 'descriptive text'],
};

export function typeNamed(word: string): RecordType | undefined {
  return RECORD_TYPES.find((type) => type === word.toUpperCase());
}

/** Parses the positive integer value of an option such as `-timeout=2`. */
export function countOf(word: string | undefined): number | undefined {
  return Number(word) >= 1 ? Math.floor(Number(word)) : undefined;
}

/** Performs a DNS lookup. If the DNS server is given by name, that name is
 *  resolved first. Returns undefined if the server's name does not resolve. */
export function* inquire(
  { container }: Shell,
  inquiry: DnsLookup,
): Process<readonly Exchange[] | undefined> {
  const { host } = container;
  let { server } = inquiry;
  if (server !== undefined && !isAddress(server)) {
    const found = yield* host.lookUp(container, { name: server, types: ['A'] });
    [server] = addressesIn(found.at(-1)?.replies ?? []);
    if (server === undefined) return undefined;
  }
  const attempts = inquiry.attempts && Math.min(inquiry.attempts, TRIES_MAX);
  return yield* host.lookUp(container, { ...inquiry, server, attempts });
}

/** Performs a lookup as BIND's tools do: tries the search list with only the
 *  first record type, then queries the other types for the name that was
 *  found. */
function* inquireInTurn(
  shell: Shell,
  inquiry: DnsLookup,
): Process<readonly Exchange[] | undefined> {
  const [first = 'A', ...types] = inquiry.types;
  const all = yield* inquire(shell, { ...inquiry, types: [first] });
  const found = all?.find(hasAnswer) ?? all?.find(({ replies }) =>
    replies[0]?.code === 'NOERROR') ?? all?.at(-1);
  if (found === undefined) return all;
  if (!hasAnswer(found) || types.length === 0) return [found];
  const { name, server } = found;
  const more = yield* inquire(
    shell, { ...inquiry, name: `${name}.`, types, server });
  const others = more?.at(-1)?.replies ?? [];
  return [{ ...found, replies: [...found.replies, ...others] }];
}

/** Builds the query for a name, or a reverse (PTR) query for an IP address. */
function inquiryFor(
  name: string,
  type: RecordType | undefined,
  usual: readonly RecordType[],
): DnsLookup {
  return isAddress(name) ? { name: `${reverseName(name)}.`, types: ['PTR'] }
    : { name, types: type === undefined ? usual : [type] };
}

/** Creates an nslookup command. If `isBind` is true, the command prints only
 *  the final result of its search, as BIND's does. Otherwise it sends the same
 *  queries as glibc, and prints every reply in the format of busybox 1.29 and
 *  later. Unlike the real busybox, it uses the search list even for a name with
 *  a dot. */
function nslookup(isBind: boolean): Command {
  return function* (shell, args, { out, error }) {
    const option = (pattern: RegExp): string | undefined =>
      args.findLast((arg) => pattern.test(arg))?.split('=')[1];
    const [name, server] = args.slice(1).filter((arg) => !arg.startsWith('-'));
    const word = option(/^-(ty|type|q|query|querytype)=/);
    const type = typeNamed(word ?? '');
    if (name === undefined || (word !== undefined && type === undefined)) {
      error(name === undefined
        ? 'Usage: nslookup [-type=QUERY_TYPE] HOST [DNS_SERVER]\n'
        : `nslookup: invalid query type "${word}"\n`);
      return 1;
    }
    const seconds = countOf(option(/^-(t|timeout)=/));
    const all = yield* (isBind ? inquireInTurn : inquire)(shell, {
      ...inquiryFor(name, type, BOTH), server,
      timeoutMs: seconds && seconds * 1_000,
      attempts: countOf(option(/^-retry=/)),
    });
    const last = all?.at(-1);
    if (all === undefined) error(`nslookup: bad address '${server}'\n`);
    else if (last?.outcome !== 'ok') out(`${UNREACHED}\n`);
    else {
      out(`Server:\t\t${last.server}\nAddress:\t${last.server}${
        isBind ? '#' : ':'}${DNS_PORT}\n\n`);
      out(all.map((each) => repliesText(each, isBind)).join(''));
      return hasAnswer(last) || last.replies[0]?.code === 'NOERROR' ? 0 : 1;
    }
    return 1;
  };
}

function repliesText(exchange: Exchange, isBind: boolean): string {
  const { name, replies, outcome, hops } = exchange;
  const [first] = replies;
  if (outcome !== 'ok' || first === undefined) return '';
  if (hasAnswer(exchange)) {
    const lines = answersIn(exchange).map(({ name: own, type, data }) =>
      (WORDS[type][0] === '' ? `Name:\t${own}\nAddress: ${data}\n`
        : `${own}\t${WORDS[type][0]} = ${isBind ? data : withoutDot(data)}\n`));
    return `${first.isAuthoritative ? '' : 'Non-authoritative answer:\n'}${
      lines.join('')}\n`;
  }
  // If the cluster has no CoreDNS Pods, the lookup made no network hops and
  // counts as a single query. Print its error once instead of once per record
  // type.
  return (hops.length > 0 ? replies : [first]).map(({ code }) =>
    (code === 'NOERROR' ? `*** Can't find ${name}: No answer\n\n`
      : `** server can't find ${name}: ${code}\n\n`)).join('');
}

/** Returns the answers from all replies, taking CNAME records only from the
 *  first. */
function answersIn({ replies }: Exchange): readonly DnsRecord[] {
  return replies.flatMap(({ answers }, i) =>
    answers.filter(({ type }) => i === 0 || type !== 'CNAME'));
}

function* host(
  shell: Shell,
  args: readonly string[],
  { out, error }: Streams,
): Process<number> {
  const options = optionsOf(args, 'tWR');
  const [name, server] = options.words;
  const word = valueOf(options, 't');
  const type = typeNamed(word ?? '');
  if (name === undefined || (word !== undefined && type === undefined)) {
    error(name === undefined ? 'Usage: host [-t type] hostname [server]\n'
      : `host: invalid type: ${word}\n`);
    return 1;
  }
  const seconds = countOf(valueOf(options, 'W'));
  const all = yield* inquireInTurn(shell, {
    ...inquiryFor(name, type, [...BOTH, 'MX']), server,
    timeoutMs: seconds && seconds * 1_000,
  });
  const last = all?.at(-1);
  const code = last?.replies[0]?.code;
  if (all === undefined) error(`host: couldn't get address for '${server}'\n`);
  else if (last === undefined || code === undefined) out(UNREACHED);
  else if (code !== 'NOERROR') {
    out(`Host ${name} not found: ${code === 'NXDOMAIN' ? 3 : 2}(${code})\n`);
  } else if (hasAnswer(last)) {
    out(answersIn(last).map((each) =>
      `${each.name} ${WORDS[each.type][1]} ${each.data}\n`).join(''));
  } else if (type !== undefined) out(`${last.name} has no ${type} record\n`);
  return code === 'NOERROR' ? 0 : 1;
}

/** The `getent` command. It supports only the `hosts` database and IPv4. */
function* getent(
  shell: Shell,
  [, database, ...keys]: readonly string[],
  { out, error }: Streams,
): Process<number> {
  if (database !== 'hosts') {
    error(`Unknown database: ${database ?? ''}\n`);
    return 1;
  }
  const { spec } = shell.container;
  const known = [...hostsOf(spec), ['127.0.0.1', 'localhost'],
    [spec.podIP, spec.hostname ?? spec.pod.split('/')[1]!]];
  let code = 0;
  for (const key of keys) {
    const own = known.find((line) => line.includes(key));
    const lines = own === undefined ? yield* hostLines(shell, key) : [own];
    if (lines.length === 0) code = 2;
    for (const [address = '', ...names] of lines) {
      out(`${address.padEnd(15)} ${names.join(' ')}\n`);
    }
  }
  return code;
}

function* hostLines(shell: Shell, key: string): Process<readonly string[][]> {
  const last = (yield* inquire(shell, inquiryFor(key, 'A', [])))?.at(-1);
  const answers = last === undefined ? [] : answersIn(last);
  const aliases = answers.filter(({ type }) => type === 'CNAME')
    .map(({ name }) => name);
  return answers.flatMap(({ name, type, data }) => {
    if (type === 'PTR') return [[key, withoutDot(data)]];
    return type === 'A' ? [[data, name, ...aliases]] : [];
  });
}

export const LOOKUP: Readonly<Record<string, Command>> = {
  getent, host, nslookup: nslookup(false),
};

/** Command overrides for images that ship BIND's tools. */
export const BIND: Readonly<Record<string, Command>> = {
  nslookup: nslookup(true),
};
