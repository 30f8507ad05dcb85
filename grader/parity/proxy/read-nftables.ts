// Parses kube-proxy's IPv4 table from `nft list ruleset` output into rules that
// netfilter.ts can evaluate.

import { does, isWithin, knows, notes, readRule, translates, when }
  from './netfilter.ts';
import type { Clause, Flow, Grammar, Rule, Ruleset } from './netfilter.ts';

/** A set, map or chain in kube-proxy's nftables table. */
export interface Block {
  /** The block's first line without the brace, such as 'chain services'. */
  readonly head: string;
  readonly lines: readonly string[];
}

interface Collection {
  /** The verdict for each key of a map, or '' for each element of a set. */
  readonly elements: ReadonlyMap<string, string>;
  readonly timeoutSeconds: number;
}

const PRIORITIES: Readonly<Record<string, number>> = {
  dstnat: -100, filter: 0, srcnat: 100,
};
const SECONDS: Readonly<Record<string, number>> = {
  d: 86_400, h: 3_600, m: 60, s: 1,
};
const FIELDS: Readonly<Record<string, (flow: Flow) => string | number>> = {
  'ip saddr': ({ source }) => source, 'ip daddr': ({ ip }) => ip,
  'meta l4proto': ({ protocol }) => protocol, 'th dport': ({ port }) => port,
};
const FIELD = `(?:${Object.keys(FIELDS).join('|')})`;
const KEY = `(${FIELD}(?: \\. ${FIELD})*)`;
const HOOK = /^type \w+ hook (\w+) priority (\S+?)(?: - (\d+))?;/;

export function blocksOf(text: readonly string[]): readonly Block[] {
  const first = text.indexOf('table ip kube-proxy {');
  const blocks: { readonly head: string; readonly lines: string[] }[] = [];
  if (first < 0) return blocks;
  for (const line of text.slice(first, text.indexOf('}', first))) {
    const [, head] = /^\t(\w.*) \{$/.exec(line) ?? [];
    if (head !== undefined) blocks.push({ head, lines: [] });
    if (line.startsWith('\t\t')) blocks.at(-1)!.lines.push(line.slice(2));
  }
  return blocks;
}

export function readNftables(text: readonly string[], nodeIP: string): Ruleset {
  const collections = new Map<string, Collection>();
  const grammar = grammarOf(collections, nodeIP);
  const chains = new Map<string, readonly Rule[]>();
  const hooked: { hook: string; priority: number; name: string }[] = [];
  for (const { head, lines } of blocksOf(text)) {
    const [kind, name = ''] = head.split(' ');
    if (kind !== 'chain') {
      collections.set(name, collectionOf(lines.join('\n')));
      continue;
    }
    const [, hook, base = '', less = '0'] = HOOK.exec(lines[0] ?? '') ?? [];
    const priority = (PRIORITIES[base] ?? Number(base)) - Number(less);
    if (hook !== undefined) hooked.push({ hook, priority, name });
    chains.set(name, lines.slice(hook === undefined ? 0 : 1)
      .map((line) => readRule(line, grammar)));
  }
  hooked.sort((a, b) => a.priority - b.priority);
  const at = (asked: string): readonly string[] =>
    hooked.filter(({ hook }) => hook === asked).map(({ name }) => name);
  return { chains, at };
}

function collectionOf(text: string): Collection {
  const [, list] = /^elements = \{ ([^}]*) \}/m.exec(text) ?? [];
  const [, timeout = ''] = /^timeout (\S+)/m.exec(text) ?? [];
  return {
    elements: new Map(list === undefined ? [] : pairsOf(list)),
    timeoutSeconds: [...timeout.matchAll(/(\d+)(\w)/g)].reduce(
      (sum, [, count, unit]) => sum + Number(count) * SECONDS[unit!]!, 0),
  };
}

function pairsOf(list: string): readonly (readonly [string, string])[] {
  return list.replace(/ comment "[^"]*"/g, '').split(/,\s+/).map((element) => {
    const [key = '', value = ''] = element.split(' : ');
    return [key, value];
  });
}

function keyOf(fields: string, flow: Flow): string {
  return fields.split(' . ').map((field) => FIELDS[field]!(flow)).join(' . ');
}

/** Implements `numgen random mod count`. Creates one branch for each possible
 *  number, and applies the map's entry for that number. */
function draws(
  count: string,
  map: string,
  clauseOf: (value: string) => Clause,
): Clause {
  const values = new Map(pairsOf(map));
  return (flow) => Array.from({ length: Number(count) }, (_, drawn) => {
    const value = values.get(String(drawn));
    const share = { ...flow, chance: flow.chance / Number(count) };
    return (value === undefined ? when(() => false) : clauseOf(value))(share);
  }).flat();
}

function grammarOf(
  collections: ReadonlyMap<string, Collection>,
  nodeIP: string,
): Grammar {
  const verdict = (text: string): Clause => readRule(text, grammar)[0]!;
  const named = (name: string): Collection => collections.get(name)!;
  const grammar: Grammar = [
    [/^(?:comment "[^"]*"|ct state new)/, () => when(() => true)],
    [/^ct status dnat/, () => when((flow) => flow.isTranslated === true)],
    [/^fib saddr type local/, () => when(({ source }) => source === nodeIP)],
    [/^ip saddr @(affinity-\S+)/, (set) =>
      knows(set, named(set).timeoutSeconds)],
    [/^update @(\S+) \{ ip saddr \}/, notes],
    [new RegExp(`^${KEY} vmap @(\\S+)`), (fields, map) => (flow) => {
      const found = named(map).elements.get(keyOf(fields, flow));
      return found === undefined ? [[flow, 'next']] : verdict(found)(flow);
    }],
    [new RegExp(`^${KEY} @(\\S+)`), (fields, set) =>
      when((flow) => named(set).elements.has(keyOf(fields, flow)))],
    [/^(ip [sd]addr) (!= )?(\{ [^}]* \}|[\d./]+)/, (field, not, ranges) =>
      when((flow) => ranges.match(/[\d./]+/g)!.some((range) =>
        isWithin(range, keyOf(field, flow))) === !not)],
    [/^meta l4proto (\w+)/, (name) =>
      when(({ protocol }) => protocol === name)],
    [/^meta mark & 0x00004000 != 0x00000000/, () =>
      when(({ isMarked = false }) => isMarked)],
    [/^meta mark set meta mark ([|^]) 0x00004000/, (how) => (flow) =>
      [[{ ...flow, isMarked: how === '|' || !flow.isMarked }, 'on']]],
    [/^dnat to (\S+):(\d+)/, translates],
    [/^dnat ip to numgen random mod (\d+) map \{ ([^}]*) \}/, (count, map) =>
      draws(count, map, (value) =>
        translates(...value.split(' . ') as [string, string]))],
    [/^numgen random mod (\d+) vmap \{ ([^}]*) \}/, (count, map) =>
      draws(count, map, verdict)],
    [/^masquerade fully-random/, () => does({ isMasqueraded: true }, 'done')],
    [/^reject\b/, () => does({ end: 'refused' }, 'done')],
    [/^drop\b/, () => does({ end: 'dropped' }, 'done')],
    [/^jump (\S+)/, (jump) => does({}, { jump })],
    [/^goto (\S+)/, (goto) => does({}, { goto })],
  ];
  return grammar;
}
