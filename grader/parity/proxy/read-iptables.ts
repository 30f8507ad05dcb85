// Parses iptables-save output into rules that netfilter.ts can evaluate.

import { does, isWithin, knows, notes, readRule, translates, when }
  from './netfilter.ts';
import type { Grammar, Rule, Ruleset } from './netfilter.ts';

/** The tables in the order in which a packet traverses them at one hook. */
const TABLES = ['mangle', 'nat', 'filter'];

export function readIptables(
  lines: readonly string[],
  nodeIP: string,
): Ruleset {
  const chains = new Map<string, Rule[]>();
  let table = '';
  let grammar: Grammar = [];
  for (const line of lines) {
    const [, declared] = /^:(\S+)/.exec(line) ?? [];
    const [, chain, rule = ''] = /^-A (\S+) (.*)/.exec(line) ?? [];
    if (line.startsWith('*')) {
      table = line.slice(1);
      grammar = grammarOf(table, nodeIP);
    }
    if (declared) chains.set(`${table} ${declared}`, []);
    if (chain) chains.get(`${table} ${chain}`)!.push(readRule(rule, grammar));
  }
  const at = (hook: string): readonly string[] => TABLES
    .map((each) => `${each} ${hook.toUpperCase()}`)
    .filter((chain) => chains.has(chain));
  return { chains, at };
}

function grammarOf(table: string, nodeIP: string): Grammar {
  return [
    [/^(?:-m comment --comment "[^"]*"|-m nfacct --nfacct-name +\S+)/,
      () => when(() => true)],
    [/^(! )?-([sd]) (\S+)/, (not, side, range) => when(({ source, ip }) =>
      isWithin(range, side === 's' ? source : ip) === !not)],
    [/^-[pm] (tcp|udp|sctp)\b/, (name) =>
      when(({ protocol }) => protocol === name)],
    [/^--dport (\d+)/, (number) => when(({ port }) => port === Number(number))],
    [/^-m addrtype --(src|dst)-type LOCAL/, (side) =>
      when(({ source, ip }) => (side === 'src' ? source : ip) === nodeIP)],
    [/^-m conntrack (! )?--ctstate (\S+)/, (not, states) => when((flow) =>
      states.split(',').some((state) => state === 'NEW'
        || (state === 'DNAT' && flow.isTranslated)) === !not)],
    [/^-m mark (! )?--mark 0x4000\/0x4000/, (not) =>
      when(({ isMarked = false }) => isMarked === !not)],
    [/^-m statistic --mode random --probability (\S+)/, (share) => (flow) => [
      [{ ...flow, chance: flow.chance * Number(share) }, 'on'],
      [{ ...flow, chance: flow.chance * (1 - Number(share)) }, 'next'],
    ]],
    [/^-m recent --set --name (\S+) --mask \S+ --rsource/, notes],
    [/^-m recent --rcheck --seconds (\d+) --reap --name (\S+) \S+ \S+ --rs\w+/,
      (seconds, list) => knows(list, Number(seconds))],
    [/^-j MARK --set-xmark 0x4000\/(0x4000|0x0)$/, (mask) => (flow) =>
      [[{ ...flow, isMarked: mask !== '0x0' || !flow.isMarked }, 'next']]],
    [/^-j DNAT --to-destination (\S+):(\d+)$/, translates],
    [/^-j MASQUERADE --random-fully$/,
      () => does({ isMasqueraded: true }, 'done')],
    [/^-j REJECT --reject-with \S+$/, () => does({ end: 'refused' }, 'done')],
    [/^-j DROP$/, () => does({ end: 'dropped' }, 'done')],
    [/^-j ACCEPT$/, () => does({}, 'done')],
    [/^-j RETURN$/, () => does({}, 'return')],
    [/^-j (KUBE-\S+)$/, (chain) => does({}, { jump: `${table} ${chain}` })],
  ];
}
