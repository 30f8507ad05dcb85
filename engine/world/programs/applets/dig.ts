// The `dig` command, which sends one DNS query and prints the full reply. It
// uses the search list only with +search or +showsearch.
// Upstream: BIND's dig. This version omits the lines about EDNS, IDs and sizes.

import type { Process } from '../../../kernel/process.ts';
import { DNS_PORT, reverseName, withoutDot }
  from '../../../machinery/dns/message.ts';
import type { DnsRecord, Question, Reply }
  from '../../../machinery/dns/message.ts';
import type { Exchange } from '../network/resolver.ts';
import type { Streams } from '../program.ts';
import type { Shell } from '../shell/shell.ts';
import { countOf, inquire, typeNamed, UNREACHED } from './nslookup.ts';
import { optionsOf, valueOf } from './getopt.ts';

const PARTS = [
  'cmd', 'comments', 'question', 'answer', 'authority', 'additional', 'stats',
];
const TRIES = 3;
const NO_SERVER = 9;

export function* dig(
  shell: Shell,
  args: readonly string[],
  { out, error }: Streams,
): Process<number> {
  const options = optionsOf(args, 'txqp');
  const { words } = options;
  const flags = words.filter((word) => word.startsWith('+'));
  const value = (pattern: RegExp): number | undefined =>
    countOf(flags.findLast((flag) => pattern.test(flag))?.split('=')[1]);
  const server = words.find((word) => word.startsWith('@'))?.slice(1);
  const plain = words.filter((word) => !/^[+@]|^in$/i.test(word));
  const address = valueOf(options, 'x');
  const said = valueOf(options, 't') ?? plain.find(typeNamed);
  const type = address === undefined ? typeNamed(said ?? 'A') : 'PTR';
  if (type === undefined) {
    error(`dig: invalid type: ${said}\n`);
    return 1;
  }
  const name = address === undefined
    ? valueOf(options, 'q') ?? plain.find((word) => !typeNamed(word)) ?? '.'
    : `${reverseName(address)}.`;
  if (flags.includes('+tcp') || flags.includes('+vc')) {
    error('dig: questions over TCP are not simulated; this one goes by UDP\n');
  }
  const showsSearch = flags.includes('+showsearch');
  const searches = showsSearch || flags.includes('+search');
  const { clock } = shell.container;
  const began = clock.now();
  const all = yield* inquire(shell, {
    name: searches ? name : `${withoutDot(name)}.`, types: [type], server,
    timeoutMs: (value(/^\+time(out)?=/) ?? 5) * 1_000,
    attempts: value(/^\+tries=/) ?? TRIES,
  });
  if (all === undefined) {
    error(`dig: couldn't get address for '${server}': not found\n`);
    return 1;
  }
  const shown = shownBy(flags);
  if (shown.has('cmd')) out(`\n; <<>> DiG <<>> ${args.slice(1).join(' ')}\n`);
  const last = all.at(-1);
  if (last?.outcome !== 'ok') {
    out(UNREACHED);
    return NO_SERVER;
  }
  for (const { name: asked, replies } of showsSearch ? all : [last]) {
    out(replies.map((reply) => (flags.includes('+short')
      ? reply.answers.map(({ data }) => `${data}\n`).join('')
      : replyText({ name: asked, type }, reply, shown))).join(''));
  }
  if (shown.has('stats')) out(statsText(last, clock.now() - began));
  return 0;
}

/** Returns the output sections enabled by flags such as `+noall +answer`. */
function shownBy(flags: readonly string[]): ReadonlySet<string> {
  const shown = new Set(flags.includes('+short') ? [] : PARTS);
  for (const flag of flags) {
    const [, no, part = ''] = /^\+(no)?(.*)$/.exec(flag) ?? [];
    for (const each of part === 'all' ? PARTS : [part]) {
      if (no === undefined) shown.add(each);
      else shown.delete(each);
    }
  }
  return shown;
}

function replyText(
  { name, type }: Question,
  { code, answers, authority, additional, isAuthoritative }: Reply,
  shown: ReadonlySet<string>,
): string {
  const hasComments = shown.has('comments');
  const section = (part: string, lines: readonly string[]): string => {
    if (!shown.has(part) || lines.length === 0) return '';
    return hasComments
      ? `;; ${part.toUpperCase()} SECTION:\n${lines.join('')}\n`
      : lines.join('');
  };
  const head = `;; ->>HEADER<<- opcode: QUERY, status: ${code}\n;; flags: qr ${
    isAuthoritative ? 'aa rd' : 'rd ra'}; QUERY: 1, ANSWER: ${
    answers.length}, AUTHORITY: ${authority.length}, ADDITIONAL: ${
    additional.length}\n\n`;
  return (hasComments ? head : '')
    + section('question', [`;${name}.\tIN\t${type}\n`])
    + section('answer', answers.map(recordLine))
    + section('authority', authority.map(recordLine))
    + section('additional', additional.map(recordLine));
}

function recordLine({ name, ttl, type, data }: DnsRecord): string {
  return `${name}.\t${ttl}\tIN\t${type}\t${data}\n`;
}

function statsText({ server }: Exchange, ms: number): string {
  return `;; Query time: ${Math.round(ms)} msec\n;; SERVER: ${server}#${
    DNS_PORT}(${server}) (UDP)\n\n`;
}
